#include "page_parts.hpp"

namespace flatline::report {
namespace {

constexpr std::string_view kPageCss =
    R"(:root{color-scheme:light dark;--paper:#fff;--ink:#1c2733;--soft:#51606f;--rule:#dde3e9;--panel:#f4f7f9;
--accent:#0b62a8;--warn:#8a4b00;--warnpanel:#fff4e0;--good:#0a6b3d;--bad:#b3261e;
--heat1:#fff3cf;--heat2:#ffe0a3;--heat3:#ffc490;--heat4:#f9a58f;--met:#c5ebd3;--best:#cfe6fa}
@media screen and (prefers-color-scheme:dark){:root{--paper:#12181f;--ink:#e6ebf0;--soft:#a5b2bf;--rule:#2b3540;
--panel:#1a222b;--accent:#5db0f2;--warn:#ffc46b;--warnpanel:#33270f;--good:#4fd18f;--bad:#ff8a80;
--heat1:#33301a;--heat2:#483717;--heat3:#5c3518;--heat4:#6b2a22;--met:#14472f;--best:#173f61}}
*{box-sizing:border-box}
body{margin:0;background:var(--paper);color:var(--ink);
font:16px/1.55 system-ui,-apple-system,"Segoe UI",Roboto,"Helvetica Neue",Arial,sans-serif}
main{max-width:960px;margin:0 auto;padding:36px 24px 64px}
p{overflow-wrap:anywhere}
h1{font-size:2rem;line-height:1.2;margin:0 0 12px;letter-spacing:-.01em;overflow-wrap:anywhere}
h2{font-size:1.25rem;line-height:1.3;margin:44px 0 10px}
h3{font-size:1.05rem;margin:24px 0 4px}
p{margin:0 0 10px}
section>p,.lead{max-width:76ch}
.lead{font-size:1.1rem}
.lead.answer{font-size:1.35rem;line-height:1.3;font-weight:600;margin-top:18px}
.kind{color:var(--accent);font-weight:600;font-size:.85rem;margin:0 0 4px}
.facts,.role,footer,figcaption,caption{color:var(--soft)}
.facts{margin:0;font-size:.9rem}
.warning{background:var(--warnpanel);color:var(--warn);border-radius:8px;padding:12px 16px;margin:20px 0 0}
.cards{display:grid;grid-template-columns:repeat(auto-fit,minmax(220px,1fr));gap:14px;margin:12px 0}
.card{background:var(--panel);border-radius:10px;padding:12px 16px}
.card p{margin:0}
.role{font-size:.88rem}
.whole{white-space:nowrap}
.setting{font-weight:600;overflow-wrap:anywhere}
.big{font-size:1.6rem;line-height:1.3;font-weight:600;font-variant-numeric:tabular-nums}
.card input{font:inherit;color:var(--ink);width:5.5em;padding:0 4px;background:var(--paper);
border:1px solid var(--rule);border-radius:5px}
.card input[readonly]{field-sizing:content;width:auto;max-width:4em;border:0;padding:0;background:none;color:inherit}
.controls label{display:block;overflow-wrap:anywhere}
.controls output{color:var(--accent);font-weight:700;font-size:1.25rem;margin-left:6px}
#dial{width:100%;height:32px;margin:0;accent-color:var(--accent)}
.phone{display:none}
figure{margin:0}
figcaption{font-size:.88rem;margin-top:6px;max-width:80ch}
.chart{display:block;width:100%;height:auto}
.half{max-width:640px}
.still{overflow-x:auto}
.charts{display:grid;grid-template-columns:repeat(auto-fill,minmax(min(400px,100%),1fr));gap:0 36px}
.charts>*{min-width:0;max-width:640px}
.checks{list-style:none;margin:20px 0 0;padding:0;border-top:1px solid var(--rule)}
.checks li{display:grid;grid-template-columns:20px minmax(12ch,20rem) 1fr;gap:4px 14px;padding:8px 0;
border-bottom:1px solid var(--rule)}
.checks svg{width:18px;height:18px;margin-top:4px;fill:none;stroke:currentColor;stroke-width:2;stroke-linecap:round;
stroke-linejoin:round}
.good .mark{color:var(--good)}.bad .mark{color:var(--bad)}.neutral .mark{color:var(--soft)}
.what{font-weight:600}
.wide{overflow:auto;max-height:80vh}
.wide,.still{background:linear-gradient(to left,var(--paper) 40%,transparent) right/40px 100% no-repeat local,
linear-gradient(to left,#7788994d,transparent) right/16px 100% no-repeat scroll}
table{border-collapse:collapse;font-size:.88rem;font-variant-numeric:tabular-nums;min-width:min(100%,320px)}
caption{caption-side:bottom;text-align:left;padding:8px 0 0;max-width:80ch}
th,td{padding:6px 14px 6px 0;text-align:left;border-bottom:1px solid var(--rule);vertical-align:baseline}
tbody th{font-weight:400}
thead th{position:sticky;top:0;background:var(--paper);color:var(--soft);font-weight:600}
th.n,td.n{text-align:right}
td.n{white-space:nowrap}
td:not(.n){min-width:9ch}
.marked>*{font-weight:600;background:var(--panel)}
th button{all:unset;cursor:pointer}
:focus-visible{outline:2px solid var(--accent);outline-offset:2px}
th[aria-sort=ascending] button::after{content:" \2191"}
th[aria-sort=descending] button::after{content:" \2193"}
pre{background:var(--panel);border-radius:8px;padding:12px 16px;overflow:auto;font-size:.85rem;line-height:1.5}
code{font-family:ui-monospace,SFMono-Regular,Menlo,Consolas,"Liberation Mono",monospace}
summary{cursor:pointer;color:var(--accent)}
.notes{color:var(--soft);padding-left:20px;max-width:80ch}
footer{margin-top:48px;border-top:1px solid var(--rule);padding-top:12px;font-size:.85rem}
.unseen{position:absolute;width:1px;height:1px;overflow:hidden;clip-path:inset(50%)}
#tip{position:fixed;z-index:2;pointer-events:none;white-space:pre;background:var(--ink);color:var(--paper);
border-radius:6px;padding:5px 9px;font-size:.82rem;line-height:1.4;max-width:92vw;overflow:hidden}
.key{cursor:pointer}
.off{opacity:.35}
main:has(.first .tiles:not(.lone)){max-width:1120px}.report h1{text-wrap:balance}.middle{max-width:750px}
.facts .kind{font-size:inherit}.facts+h1{margin-top:6px}
.next,.grounds{max-width:86ch}.grounds{color:var(--soft);font-size:.9rem}.first>h2{margin-top:24px}
.tiles{display:grid;grid-template-columns:repeat(auto-fill,minmax(min(420px,100%),1fr));gap:18px 36px;
align-items:start;margin:8px 0}
.tiles>*{min-width:0;max-width:640px}.lone{display:block}.lone>*{max-width:none}.lone .grid{max-width:560px}
table.grid{width:100%;table-layout:fixed;border-collapse:separate;border-spacing:2px;line-height:1.25}
.grid caption{caption-side:top;position:static;color:var(--ink);font-weight:700;padding:0 0 2px;
overflow-wrap:anywhere}
table.grid th,table.grid td{position:static;border:0;border-radius:4px;padding:5px 2px;min-width:0;text-align:center;
vertical-align:middle;overflow-wrap:anywhere;-webkit-print-color-adjust:exact;print-color-adjust:exact}
table.grid th{font-weight:600;color:var(--ink)}table.grid th:first-child{text-align:left}
.grid small{display:block;font-size:.85em;font-weight:400;opacity:.78}
.grid:has(th:nth-child(6)){font-size:.75rem}.grid:has(th:nth-child(6)) th:first-child{width:5.9em}
#limits td small{white-space:nowrap}#limits td{font-weight:600}#limits td.empty{font-weight:400}
td.heat0{background:var(--panel)}td.heat1{background:var(--heat1)}td.heat2{background:var(--heat2)}
td.heat3{background:var(--heat3)}td.heat4{background:var(--heat4)}td.met{background:var(--met)}
td.best{background:var(--best)}td.empty{color:var(--soft)}
td.unsure{outline:1px dashed var(--soft);outline-offset:-1px}
td.choice{outline:2px solid var(--ink);outline-offset:-2px;font-weight:700}
.slider .cards{grid-template-columns:repeat(auto-fit,minmax(min(200px,45%),1fr))}
.group>*{position:static;border:0;padding-bottom:0;text-align:center}
.verdict h1{font-size:1.7rem;text-wrap:balance}
.verdict h2{font-size:1rem;margin:18px 0 6px;overflow-wrap:anywhere}
.verdict .wide{margin:12px 0 14px;max-height:none}
.verdict pre{margin:0 0 14px;white-space:pre-wrap;overflow-wrap:anywhere}
.verdict table{font-size:.95rem;line-height:1.3}.verdict :is(th,td){padding:6px 12px;text-align:left}
.verdict thead th{position:static;vertical-align:bottom}.verdict .facts{margin-top:10px}
.verdict .marked>*{background:var(--best);-webkit-print-color-adjust:exact;print-color-adjust:exact}
.closing{max-width:76ch;margin-bottom:4px}
.closing code{display:inline-block;max-width:100%;font-size:.88em;
background:var(--panel);padding:1px 6px}
.more{border-top:1px solid var(--rule);padding:8px 0}
@media screen and (max-width:640px){main{padding:20px 16px 48px}h1{font-size:1.55rem}.lead{font-size:1rem}
.desk{display:none}.phone{display:block}.still .chart:not(.half){min-width:620px}
.still:has(.chart:not(.half))::before{content:"Swipe sideways to see all of it \2192";position:sticky;left:0;
color:var(--soft);font-size:.8rem}
th,td{padding-right:8px}td.n{white-space:normal}td:not(.n){min-width:0}
.wide td:last-child:not(.n){min-width:18ch}caption{position:sticky;left:0;max-width:calc(100vw - 32px)}
.cards{grid-template-columns:1fr 1fr;gap:10px}
.card{padding:10px 12px}.card:first-child:nth-last-child(odd){grid-column:1/-1}.big{font-size:1.35rem}
table.grid{font-size:.8rem}.grid:has(th:nth-child(7)){font-size:.68rem}
.verdict{font-size:.92rem;line-height:1.4}.verdict h1{font-size:1.2rem;margin-bottom:8px}
.verdict .lead{font-size:1em;margin-bottom:6px}.verdict h2{font-size:.9em;margin-top:12px}
.verdict table{width:100%;font-size:.75rem}.verdict :is(th,td){padding:4px 3px}.verdict thead th{font-weight:400}
.verdict td.n{min-width:3.4em}.verdict .wide td:last-child:not(.n){min-width:0}
.verdict pre{padding:8px 10px;font-size:.78rem}
.checks li{grid-template-columns:20px 1fr}.found{grid-column:2}}
@media print{:root{font-size:12px}body{font-size:1rem}main{max-width:none;padding:0}
h2{break-after:avoid;margin-top:20px}
.figure,.card,tr{break-inside:avoid}.wide{overflow:visible;max-height:none}.controls,#tip{display:none}
.half{max-width:110mm}pre{white-space:pre-wrap;overflow-wrap:anywhere}
.charts,.tiles{grid-template-columns:1fr 1fr;gap:0 6mm}.tiles>*{break-inside:avoid;margin-bottom:3mm}
.tiles:not(.lone) .desk,.charts .desk{display:none}.tiles:not(.lone) .phone,.charts .phone{display:block}
main:has(.first .tiles:not(.lone)){max-width:none}.more table{font-size:.7rem;overflow-wrap:anywhere}
.middle{max-width:150mm}figcaption{break-inside:avoid}
figcaption:first-child{break-after:avoid}section:has(>figure>.tiles:last-child){break-inside:avoid}
section:has(>.more):not(:has([open])){display:none}
th,td{padding-right:8px}td.n{white-space:normal}td:not(.n){min-width:0}.whole{white-space:normal}
table:not(:has(tr:nth-child(12))){break-inside:avoid}footer{margin-top:16px;break-before:avoid}
thead{display:table-header-group;break-inside:avoid}thead th{position:static}
.off-record{display:none}.verdict{line-height:1.3}.verdict h1{font-size:1.45rem;margin-bottom:6px}
.verdict :is(p,.lead){max-width:none;font-size:.92rem;margin-bottom:3px}.verdict h2{margin:9px 0 2px}
.verdict .wide{margin:6px 0}.verdict table{font-size:.9rem}.verdict :is(th,td){padding:2px 10px}
.verdict pre{margin:0 0 5px;padding:3px 8px;line-height:1.3;border:1px solid var(--rule);border-radius:4px}
details:not([open])>*:not(summary){display:none}}
)";

}  // namespace

std::string_view page_css() {
  return kPageCss;
}

}  // namespace flatline::report
