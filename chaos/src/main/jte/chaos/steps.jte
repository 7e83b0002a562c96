@import dev.paysaga.reconciliation.Difference
@import dev.paysaga.chaos.page.RunPage
@import dev.paysaga.chaos.verdict.StepTable
@import java.util.List
@param StepTable table
@param List<Difference> wrong
@param List<RunPage.Finding> findings
<h2>Where each service was killed</h2>
<p class="note"><b>Before commit:</b> inside the step's transaction. <b>Before Kafka:</b> committed, but its events are not in Kafka.
<b>Before position:</b> they are, but the relay or the consumer has not recorded its progress.<br>${StepTable.LEGEND}</p>
<div class="steps">
@for(var flow : table.byFlow().entrySet())
<table>
<tr><th colspan="2">${flow.getKey()}</th>@for(var point : StepTable.Point.values())<th class="point">${point.text()}</th>@endfor</tr>
@for(var row : flow.getValue())
<tr><td class="note">${row.service()}</td><td>${row.step()}</td>
@for(var cell : row.cells())
!{var result = cell.result(wrong);}
!{String order = cell.wrongOrder(wrong).filter(id -> findings.stream().anyMatch(finding -> finding.orderId().equals(id))).orElse("");}
<td class="point ${result}">@if(order.isEmpty())${result.text()}@else<a href="#${order}">${result.text()}</a>@endif</td>
@endfor
</tr>
@endfor
</table>
@endfor
</div>
