@raw
<style>
:root { color-scheme: light dark; --page: #fff; --text: #1c2128; --note: #59636e; --line: #d8dee4; --box: #f4f6f8;
  --good: #14732f; --bad: #cf222e; --fault: #a85b00; --wallet: #0b62d6; --card: #12a08c; --canceled: #9aa3ad; }
@media (prefers-color-scheme: dark) {
  :root { --page: #0d1117; --text: #e6edf3; --note: #9aa4af; --line: #30363d; --box: #171d26;
    --good: #4ac26b; --bad: #ff6b6b; --fault: #f0a63c; --wallet: #5ca8ff; --card: #3ddbb9; --canceled: #6f7985; }
}
body { max-width: 1120px; margin: 0 auto; padding: 20px 24px; background: var(--page); color: var(--text); font: 15px/1.45 system-ui, sans-serif; }
h1 { margin: 0; font-size: 26px; }
h2 { margin: 22px 0 6px; font-size: 17px; }
p { margin: 6px 0; }
pre { margin: 10px 0; padding: 8px 12px; border-radius: 6px; background: var(--box); font-size: 13px; overflow-x: auto; }
ul { display: flex; flex-wrap: wrap; gap: 4px 16px; margin: 0; padding: 0; list-style: none; color: var(--note); font-size: 13px; }
details { margin-top: 20px; }
.totals { gap: 8px 44px; }
:where(.totals b) { display: block; color: var(--text); font-size: 24px; }
.note { color: var(--note); font-size: 13px; }
.CLEAN, .PASSED { color: var(--good); }
.NOT_CLEAN, .FAILED, .WRONG { color: var(--bad); }
.INCONCLUSIVE, .MISSED, .fault, .recovery { color: var(--fault); }
.ABSENT { color: var(--note); }
.WALLET { color: var(--wallet); }
.CARD { color: var(--card); }
.CANCELED { color: var(--canceled); }
i { display: inline-block; width: 20px; margin-right: 6px; vertical-align: middle; }
i.dot { width: 0; border: 4px solid; border-radius: 50%; }
i.fault { border-top: 5px solid; }
i.recovery { border-top: 2px dotted; }
figure { margin: 8px 0; overflow-x: auto; }
svg { display: block; min-width: 760px; }
svg text { fill: currentColor; font-size: 12px; }
.grid { stroke: var(--line); }
.band { fill: var(--fault); fill-opacity: .11; }
path.fault { stroke: currentColor; stroke-width: 5; }
path.recovery { stroke: currentColor; stroke-width: 2; stroke-dasharray: 2 2; }
path.dot { stroke: currentColor; stroke-width: 3.5; stroke-linecap: round; }
path.WRONG { stroke-width: 8; }
table { border-collapse: collapse; font-size: 13px; }
th, td { padding: 2px 6px; border-bottom: 1px solid var(--line); text-align: left; }
th { vertical-align: bottom; }
.steps { columns: 500px; gap: 28px; overflow-x: auto; }
.steps table { width: 100%; margin-bottom: 14px; break-inside: avoid; }
.steps td:first-child { width: 72px; }
.point { width: 52px; text-align: center; }
th.point { color: var(--note); font-weight: normal; line-height: 1.2; }
td.point:not(.ABSENT) { background: color-mix(in srgb, currentColor 13%, transparent); font-weight: 600; }
.point a { color: inherit; }
.counts td { white-space: pre; }
.counts td + td { text-align: right; }
</style>
@endraw
