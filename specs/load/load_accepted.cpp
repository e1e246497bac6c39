// Loads the key `accept`, which lists the fields that the file leaves to others in the cluster.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>

#include "specs/addons/accepted_fields.h"
#include "specs/did_you_mean.h"
#include "specs/load/load_steps.h"
#include "specs/quantity.h"

namespace tbx {
namespace {

/// The names of all addons in the file, including disabled ones.
std::vector<std::string> addons_in(const Field& spec) {
  std::vector<std::string> names;
  for (const Field& addon : children(member(spec, "addons"))) {
    if (const auto name = addon.value->is_string() ? text_of(addon) : text_of(member(addon, "name"))) {
      names.push_back(*name);
    }
  }
  return names;
}

/// Whether the text is a valid date in the form "2027-03-01".
bool is_day(std::string_view text) {
  constexpr std::string_view form = "0000-00-00";
  const auto fits = [](char c, char expected) { return expected == '-' ? c == '-' : c >= '0' && c <= '9'; };
  if (text.size() != form.size() || !std::ranges::equal(text, form, fits)) return false;
  const auto number = [&](std::size_t begin, std::size_t size) {
    unsigned value = 0;
    std::from_chars(text.data() + begin, text.data() + begin + size, value);
    return value;
  };
  return std::chrono::year_month_day(std::chrono::year(static_cast<int>(number(0, 4))),
                                     std::chrono::month(number(5, 2)), std::chrono::day(number(8, 2)))
      .ok();
}

void load_thing(Loading& loading, const Field& thing, const std::vector<std::string>& addons, AcceptedField& accepted) {
  accepted.thing = text_of(thing).value_or("");
  if (!thing || std::ranges::count(addons, accepted.thing) > 0) return;
  complain(loading, thing.path,
           fmt::format("the key accept works only for fields of addons, and the file has no addon {}{}",
                       in_quotes(accepted.thing), did_you_mean(accepted.thing, addons)));
}

void load_field(Loading& loading, const Field& field, AcceptedField& accepted) {
  accepted.field = text_of(field).value_or("");
  const bool names_object = std::ranges::count(accepted.field, ' ') >= 2;  // the form is "kind name path"
  if (!field || names_object) return;
  complain(loading, field.path,
           fmt::format("{} does not say in which object it is: copy the whole field from tbx drift, such as "
                       "\"Deployment traefik/traefik spec.replicas\"",
                       in_quotes(accepted.field)));
}

void load_range(Loading& loading, const Field& range, AcceptedField& accepted) {
  const std::vector<Field> bounds = children(range);
  if (bounds.size() != 2) return;
  std::array<std::int64_t, 2> numbers{};
  std::array<std::string, 2> texts;
  for (std::size_t i = 0; i < numbers.size(); ++i) {
    texts.at(i) = text_or_number_of(bounds[i]).value_or("");
    if (texts.at(i).empty()) return;
    const auto number = thousandths_of(texts.at(i));
    if (!number) {
      return complain(
          loading, bounds[i].path,
          fmt::format(
              "{} is not a Kubernetes quantity, such as 3, 500m or 2Gi, and \"accept\" works only for numeric fields",
              in_quotes(texts.at(i))));
    }
    numbers.at(i) = *number;
  }
  accepted.lowest = numbers[0];
  accepted.highest = numbers[1];
  if (accepted.lowest <= accepted.highest) return;
  complain(loading, range.path, fmt::format("write the lower number first: [{}, {}]", texts[1], texts[0]));
}

void load_end(Loading& loading, const Field& until, AcceptedField& accepted) {
  accepted.until = text_of(until).value_or("");
  if (!until) return;
  if (!is_day(accepted.until)) {
    complain(loading, until.path, fmt::format("{} is not a date: write it like 2027-03-01", in_quotes(accepted.until)));
  } else if (accepted.until < loading.options.today) {
    warn(loading, until.path,
         fmt::format("the day {} has passed, so tbx sets the field back to what the chart says: enter a later day, or "
                     "remove this entry",
                     accepted.until));
  }
}

}  // namespace

void load_accepted(Loading& loading, const Field& spec) {
  const std::vector<std::string> addons = addons_in(spec);
  std::vector<AcceptedField>& all = loading.spec.accepted;
  for (const Field& entry : children(member(spec, "accept"))) {
    AcceptedField accepted{.thing = {}, .field = {}, .why = text_of(member(entry, "why")).value_or("")};
    load_thing(loading, member(entry, "thing"), addons, accepted);
    load_field(loading, member(entry, "field"), accepted);
    load_range(loading, member(entry, "between"), accepted);
    load_end(loading, member(entry, "until"), accepted);
    const bool is_repeated = std::ranges::any_of(all, [&](const AcceptedField& other) {
      return other.thing == accepted.thing && other.field == accepted.field;
    });
    if (is_repeated)
      complain(loading, entry.path, "the key accept lists this field twice: remove one of the two entries");
    all.push_back(std::move(accepted));
  }
  leave_out_ended(loading.options.today, loading.spec);
}

}  // namespace tbx
