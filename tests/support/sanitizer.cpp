#include "tests/support/sanitizer.h"

namespace tbx::test {

const bool is_sanitized = sizeof(TBX_SANITIZER) > 1;  // more than the end of an empty text

}  // namespace tbx::test

/// LeakSanitizer calls this. libarchive 3.6 does not free its own write buffer once an archive has failed for good.
// NOLINTNEXTLINE(bugprone-reserved-identifier,readability-identifier-naming): the sanitizer chose the name
extern "C" const char* __lsan_default_suppressions() { return "leak:archive_write_client_open\n"; }
