#include "svg.hpp"

namespace flatline::report {
namespace {

constexpr std::string_view kChartCss =
    R"(.chart{font:13px system-ui,-apple-system,"Segoe UI",Roboto,"Helvetica Neue",Arial,sans-serif}
.chart text{fill:#1c2733}
.chart .title{font-size:17px;font-weight:600}
.chart .tick{fill:#51606f;font-size:12px;font-variant-numeric:tabular-nums}
.chart .name,.chart .label{fill:#2b3947}
.chart .note{fill:#51606f;font-size:12px}
.chart .paper{fill:#fff}
.chart .grid{stroke:#dde3e9;stroke-width:1}
.chart .minor{stroke:#eff2f5}
.chart .axis{stroke:#7d8a97;stroke-width:1}
.chart polyline[class]{fill:none}
.chart .bound{stroke-dasharray:4 4}
.chart .curve{stroke-width:2;fill:none}
.chart .whisker{stroke-width:1.2;stroke-opacity:.5}
.chart .dot{stroke:#fff;stroke-width:.8}
.chart .faint{fill-opacity:.4;stroke-opacity:.4}
.chart .beat{stroke:#8493a1;stroke-width:1.2}
.chart .lost{stroke:#b3261e;stroke-width:2}
.chart .crash{fill:#b3261e;fill-opacity:.2}
.chart .stall{fill:#c28a00;fill-opacity:.24}
.chart .partition{fill:#5b4bc4;fill-opacity:.18}
.chart .gray{fill:#4d5b66;fill-opacity:.3}
.chart .dead{fill-opacity:1}
.chart .suspected{fill-opacity:.55}
.chart .s0{fill:#0b6bb8;stroke:#0b6bb8}.chart .s1{fill:#c8500a;stroke:#c8500a}
.chart .s2{fill:#0a7f5a;stroke:#0a7f5a}.chart .s3{fill:#a2398f;stroke:#a2398f}
.chart .s4{fill:#8a6d00;stroke:#8a6d00}.chart .s5{fill:#5b4bc4;stroke:#5b4bc4}
.chart .s6{fill:#b0243a;stroke:#b0243a}.chart .s7{fill:#4d5b66;stroke:#4d5b66}
.chart .dot{stroke:#fff}
.chart .hollow{fill:#fff;stroke-width:1.5}
.chart path.dots{fill:none;stroke-width:3;stroke-linecap:round}
.chart .dash1{stroke-dasharray:7 4}.chart .dash2{stroke-dasharray:2 3}.chart .dash3{stroke-dasharray:9 3 2 3}
.chart .beyond{fill:#51606f;fill-opacity:.07}
.chart .hatch{stroke:#51606f;stroke-opacity:.28;stroke-width:1}
.chart .limit{stroke:#51606f;stroke-width:1.5;stroke-dasharray:5 3}
.chart .plane{fill:none;pointer-events:all}
.chart .asked{fill:#0a7f5a;fill-opacity:.1}
.chart .band{fill:#0b6bb8;fill-opacity:.15}
.chart .pick{fill:#1c2733;stroke:#fff;stroke-width:2}
.chart .strong{font-weight:700}
.chart .here{fill:none;stroke:#c8500a;stroke-width:3;pointer-events:none}
.chart .head{font-size:14px;font-weight:700}.chart .chosen{font-size:13px;font-weight:700}
.chart .entry,.chart .value,.chart .wish,.chart .inside{font-size:12px}
.chart text.value{stroke:#fff;stroke-opacity:.8;stroke-width:3;stroke-linejoin:round;paint-order:stroke}
.chart text.wish{fill:#0a6b3d}.chart text.inside{fill:#fff}
.chart path.spread{fill-opacity:.11;stroke:none}
.chart .leader{stroke-width:.8}.chart .pointer{stroke:#1c2733;stroke-width:1.5}.chart .tag{fill:#1c2733}
.chart .doubt{fill:#c28a00;fill-opacity:.13}
.chart .curve{stroke-linejoin:round}
.chart .ring{fill:none;stroke:#1c2733;stroke-width:2;pointer-events:none}
.chart .heat0{fill:#f4f7f9}.chart .heat1{fill:#fff3cf}.chart .heat2{fill:#ffe0a3}.chart .heat3{fill:#ffc490}
.chart .heat4{fill:#f9a58f}.chart .met{fill:#c5ebd3}
@media screen and (prefers-color-scheme:dark){
.chart text{fill:#e6ebf0}
.chart .tick,.chart .note{fill:#a5b2bf}
.chart .name,.chart .label{fill:#d3dbe3}
.chart .paper{fill:#12181f}
.chart .grid{stroke:#2b3540}
.chart .minor{stroke:#1f2730}
.chart .axis{stroke:#7d8a97}
.chart .beat{stroke:#8d9cab}
.chart .lost{stroke:#ff8a80}
.chart .crash{fill:#ff8a80;fill-opacity:.25}
.chart .stall{fill:#e0b040;fill-opacity:.25}
.chart .partition{fill:#a99cff;fill-opacity:.25}
.chart .gray{fill:#b3c0cc;fill-opacity:.3}
.chart .s0{fill:#5db0f2;stroke:#5db0f2}.chart .s1{fill:#ff9a5c;stroke:#ff9a5c}
.chart .s2{fill:#3fcf9e;stroke:#3fcf9e}.chart .s3{fill:#e58ad6;stroke:#e58ad6}
.chart .s4{fill:#e0c04a;stroke:#e0c04a}.chart .s5{fill:#a99cff;stroke:#a99cff}
.chart .s6{fill:#ff7b8a;stroke:#ff7b8a}.chart .s7{fill:#b3c0cc;stroke:#b3c0cc}
.chart .dot{stroke:#12181f}
.chart .hollow{fill:#12181f}
.chart .beyond{fill:#a5b2bf}
.chart .hatch,.chart .limit{stroke:#a5b2bf}
.chart .asked{fill:#3fcf9e;fill-opacity:.13}
.chart .band{fill:#5db0f2;fill-opacity:.2}
.chart .pick{fill:#e6ebf0;stroke:#12181f}
.chart .here{stroke:#ff9a5c}
.chart text.value{stroke:#12181f}
.chart text.wish{fill:#4fd18f}.chart text.inside{fill:#12181f}
.chart path.spread{fill-opacity:.18}
.chart .ring,.chart .pointer{stroke:#e6ebf0}.chart .tag{fill:#e6ebf0}
.chart .heat0{fill:#1a222b}.chart .heat1{fill:#33301a}.chart .heat2{fill:#483717}.chart .heat3{fill:#5c3518}
.chart .heat4{fill:#6b2a22}.chart .met{fill:#14472f}
}
)";

}  // namespace

std::string_view chart_css() {
  return kChartCss;
}

}  // namespace flatline::report
