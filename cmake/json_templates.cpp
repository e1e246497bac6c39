// Compiles, once for all libraries, what json_templates.h names.
#define TBX_TEMPLATE template
#include "cmake/json_templates.h"
