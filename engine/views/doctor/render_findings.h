// Renders the findings of `tbx doctor`, for people and for programs.
#pragma once

#include <string>
#include <vector>

#include "engine/views/doctor/findings.h"
#include "specs/base/text_layout.h"

namespace tbx {

struct Diagnosis {
  std::vector<Finding> findings;
  std::vector<Unchecked> unchecked;
  std::vector<ToolHealth> tools;  ///< the tools that were checked; simulated tools are not listed
};

bool is_any_needed(const Diagnosis& diagnosis);

/// Each command gets a line of its own and is never wrapped, so that people can copy it.
std::string diagnosis_to_text(const Diagnosis& diagnosis, const TextStyle& style);

/// The JSON follows schemas/doctor.schema.json.
std::string diagnosis_to_json(const Diagnosis& diagnosis);

}  // namespace tbx
