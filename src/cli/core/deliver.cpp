#include "cli/core/deliver.hpp"

#include <iostream>

#include "cli/core/answer_folder.hpp"
#include "cli/core/command.hpp"
#include "cli/core/output.hpp"
#include "cli/core/terminal.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

std::string json_of(const report::Answer& answer) {
  return answer.json.empty() ? results::to_json(answer.rows) : answer.json;
}

std::string text_of(const report::Answer& answer, const Delivery& delivery) {
  const std::string& format = delivery.format;
  if (format == "json") return json_of(answer);
  if (format == "ndjson")
    return answer.ndjson.empty() ? results::to_ndjson(answer.rows) : answer.ndjson;
  if (format == "csv") return results::write_csv(answer.rows);
  if (format == "markdown")
    return report::markdown(answer.page) +
           (delivery.tells_why ? report::markdown_details(answer.page) : "");
  const std::string text = report::plain_text(
      delivery.screen != nullptr ? *delivery.screen : answer.page, terminal_width());
  if (delivery.tells_why) return text + report::plain_details(answer.page, terminal_width());
  return delivery.has_why && !answer.page.sections.empty() && !delivery.quiet
             ? text + "--why tells the rest.\n"
             : text;
}

}  // namespace

void add_delivery_options(po::options_description& options) {
  add_format(options);
  options.add_options()("html", takes("FILE"),
                        "also write the answer as one HTML page to this file")(
      "out", takes("FOLDER"), "also write the page, its charts and data into this folder")(
      "quiet,q", "print only the answer: no progress, no remarks");
}

Delivery delivery_of(const po::variables_map& values, std::vector<std::string> side_files) {
  Delivery delivery;
  delivery.format = format_of(values);
  delivery.quiet = values.contains("quiet");
  delivery.tells_why = values.contains("why");
  delivery.html = option_or(values, "html");
  delivery.out = option_or(values, "out");
  delivery.side_files = std::move(side_files);
  delivery.named = input_files(values);
  for (NamedPath& output : output_files(values)) delivery.named.push_back(std::move(output));
  require_output_files(values);
  if (values.contains("out")) require_answer_folder(delivery);
  return delivery;
}

void remark_on_pages(const Delivery& delivery, const std::string& replaced) {
  if (!delivery.html.empty()) print_remark("page in " + delivery.html);
  if (!replaced.empty())
    print_remark("the earlier page in " + delivery.out +
                 " was overwritten; its title was: " + replaced);
  if (!delivery.out.empty()) print_remark("page in " + delivery.out + "/report.html");
}

int deliver(const report::Answer& answer, const Delivery& delivery) {
  // Data only once everything is written: who gets an error gets nothing else.
  if (!delivery.html.empty()) {
    write_output(delivery.html,
                 results::sealed(report::chart_page_html(answer.page), results::Comments::html),
                 delivery.quiet);
  }
  const std::string replaced =
      delivery.out.empty()
          ? ""
          : write_answer_folder(answer.files, report::chart_page_files(answer.page),
                                json_of(answer), delivery);
  print_as(delivery.format, text_of(answer, delivery));
  std::cout << std::flush;
  if (!delivery.quiet) {
    // Who sends the data elsewhere still reads what it says.
    if (delivery.format != "table" && delivery.format != "markdown") {
      for (const std::string& sentence : answer.page.summary) print_remark(sentence);
      for (const std::string& sentence : answer.page.closing) print_remark(sentence);
    }
    for (const std::string& remark : answer.remarks) print_remark(remark);
    remark_on_pages(delivery, replaced);
  }
  return answer.targets_met ? kOk : kTargetsNotMet;
}

}  // namespace flatline::cli
