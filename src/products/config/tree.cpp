// Chooses between the parsers for JSON and YAML by a configuration's file name and content.

#include "config/tree.hpp"

#include <algorithm>

#include "base/words.hpp"

namespace flatline::config {

std::string rendered_name(std::string_view file) {
  std::string name = lower_case(file);
  for (const std::string_view wrapper :
       {".j2", ".jinja", ".jinja2", ".erb", ".tpl", ".tmpl", ".gotmpl", ".tftpl", ".template",
        ".in", ".example", ".sample"}) {
    if (name.ends_with(wrapper)) name.erase(name.size() - wrapper.size());
  }
  return name;
}

bool has_ending(std::string_view file, std::initializer_list<std::string_view> endings) {
  const std::string name = rendered_name(file);
  const std::size_t dot = name.rfind('.');
  return dot != std::string::npos &&
         std::find(endings.begin(), endings.end(), name.substr(dot + 1)) != endings.end();
}

Tree parse_tree(std::string_view content, std::string_view file) {
  if (has_ending(file, {"properties", "cfg", "cnf", "ini"})) return {};
  Tree tree = parse_json(content);
  return tree.is_read() || tree.too_deep_at > 0 ? tree : parse_yaml(content);
}

}  // namespace flatline::config
