// What `tbx doctor` found, for people and for programs.
#pragma once

#include <string>
#include <vector>

#include "engine/views/doctor/findings.h"
#include "specs/base/text_layout.h"

namespace tbx {

struct Diagnosis {
  std::vector<Finding> findings;
  std::vector<Unchecked> unchecked;
  std::vector<ToolHealth> tools;  ///< which there are; those that are simulated are none
};

bool is_any_needed(const Diagnosis& diagnosis);

/// Commands stand in lines of their own, never broken: they are there to be copied.
std::string diagnosis_to_text(const Diagnosis& diagnosis, const TextStyle& style);

/// As schemas/doctor.schema.json says.
std::string diagnosis_to_json(const Diagnosis& diagnosis);

}  // namespace tbx
