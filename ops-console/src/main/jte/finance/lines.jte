@import dev.paysaga.console.finance.LineItem
@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.page.Text
@import dev.paysaga.events.Amounts
@import java.util.List
@param Frame frame
@param List<LineItem> lines
@param String currency
@param String caption
<div class="scroll" tabindex="0" role="region" aria-label="${caption}">
<table class="stack">
<caption>${caption}</caption>
<thead><tr><th scope="col">Booked</th><th scope="col" class="number">Net amount</th><th scope="col" class="number">Fee</th><th scope="col">Status</th><th scope="col">Details</th></tr></thead>
<tbody>
@for(var line : lines)
!{String status = line.status() == null ? "NEW" : line.status();}
<tr>
<td class="id" data-label="Booked">${line.bookingDate().toString()}</td>
<td class="number" data-label="Net amount">${Amounts.format(line.amount(), currency)}</td>
<td class="number" data-label="Fee">${line.fee() == 0 ? "" : Amounts.format(line.fee(), currency)}</td>
<td data-label="Status"><span class="state ${status.equals("MATCHED") || status.equals("RESOLVED") ? "good" : "warn"}">${line.isUnrelated() ? "Unrelated business" : Text.words(status)}</span>@if(line.workOrderId() != null)<div><a href="${frame.root()}/work-orders/account/${line.workOrderId().toString()}">Work order</a></div>@elseif(status.equals("OPEN"))@template.finance.decideNow(frame = frame, line = line.lineId())@endif</td>
<td class="details" data-label="Details">${line.kind().equals("OTHER") ? "" : Text.words(line.kind())} ${line.details()}</td>
</tr>
@endfor
</tbody>
</table>
</div>
