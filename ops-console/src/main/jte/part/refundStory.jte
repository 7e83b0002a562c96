@import dev.paysaga.events.RefundKind
@import dev.paysaga.console.order.PaymentItem
@import dev.paysaga.console.order.domain.CardRefund
@import dev.paysaga.console.order.domain.Dispute.Appeal
@import dev.paysaga.console.page.Text
@import dev.paysaga.console.workorder.RefundCase
@import java.time.Instant
@param RefundCase story
@param PaymentItem payment
!{var payer = payment.payer();}
!{var asked = story.asked();}
<h2>The payment now</h2>
<dl class="facts" id="payment">
<div><dt>Payer</dt><dd>${payer == null || payer.email() == null ? "Unknown, or erased" : payer.email()}</dd></div>
@if(payer != null && !payer.paidWith().isEmpty())<div><dt>Method</dt><dd>${payer.paidWith()}</dd></div>@endif
<div><dt>Paid</dt><dd>${story.format(payment.capturedAmount())}</dd></div>
</dl>
@if(payment.refunds().isEmpty())
<p>This payment has no refunds.</p>
@else
<div class="scroll" tabindex="0" role="region" aria-label="Refunds">
<table class="stack">
<caption>Refunds</caption>
<thead><tr><th scope="col">Refund</th><th scope="col">Made by</th><th scope="col" class="number">Amount</th><th scope="col">Outcome</th><th scope="col">Counted as</th><th scope="col" class="number">Still owed</th></tr></thead>
<tbody>
@for(var refund : payment.refunds())
!{long newReturn = refund.newReturn();}
<tr>
<td data-label="Refund">${Text.capitalized(refund.name())}@if(refund.equals(asked)) <span class="state warn">In question</span>@endif</td>
<td data-label="Made by">${refund.origin()}</td>
<td data-label="Amount" class="number">${story.format(refund.amount())}</td>
<td data-label="Outcome"><span class="state ${refund.hasFailed() ? "bad" : refund.waiting() ? "warn" : "plain"}">${refund.outcome()}</span><div class="more">${refund.why()}</div></td>
<td data-label="Counted as">
@if(refund.unclear() < refund.amount())
@for(var part : refund.replaces().entrySet())<div>${story.format(part.getValue())} for ${RefundKind.words(part.getKey())}</div>@endfor
@endif
@if(refund.unclear() > 0)<div>${story.format(refund.unclear())} is unclear</div>
@elseif(newReturn > 0)<div>@if(newReturn < refund.amount())${story.format(newReturn)} for a new return@else A new return@endif</div>@endif
@if(refund.wasCanceledByStaff())<div class="more">It may have been a duplicate</div>@endif
</td>
<td data-label="Still owed" class="number">@if(refund.owed() > 0)<strong>${story.format(refund.owed())}</strong>@elseif(refund.hasFailed())${story.format(0)}@endif@if(refund.waived() > 0)<div class="more">${story.format(refund.waived())} written off</div>@endif</td>
</tr>
@endfor
</tbody>
</table>
</div>
@if(story.refunds().asked().isPresent())<p class="more">What is still owed may change with your answer.</p>@endif
@endif
@if(!payment.disputes().isEmpty())
<div class="scroll" tabindex="0" role="region" aria-label="Disputes">
<table class="stack">
<caption>Disputes and returned debits</caption>
<thead><tr><th scope="col" class="number">Amount</th><th scope="col" class="number">Taken back</th><th scope="col">Status</th><th scope="col">Can it be contested?</th></tr></thead>
<tbody>
@for(var dispute : payment.disputes())
!{var appeal = dispute.appeal(Instant.now());}
<tr>
<td data-label="Amount" class="number">${story.format(dispute.amount())}</td>
<td data-label="Taken back" class="number">${story.format(dispute.withdrawn())}</td>
<td data-label="Status">${Text.words(dispute.status())}</td>
<td data-label="Contest?">${appeal.text()}@if(appeal == Appeal.POSSIBLE), <strong>until @template.part.time(at = dispute.dueBy())</strong>@elseif(appeal == Appeal.TOO_LATE): @template.part.time(at = dispute.dueBy())@endif</td>
</tr>
@endfor
</tbody>
</table>
</div>
@endif
