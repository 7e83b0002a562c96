@import dev.paysaga.console.finance.CandidateItem
@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.page.Text
@import dev.paysaga.events.Amounts
@import java.util.List
@import java.util.UUID
@param Frame frame
@param UUID line
@param String currency
@param List<CandidateItem> transfers
<h2>Open transfers that it may be</h2>
<p>If the line is one of these, match the two. That account has already been credited or debited. If the amounts differ, only the difference stays in suspense.</p>
<div class="choices">
@for(var transfer : transfers)
<form class="card" method="post" action="${frame.root()}/finance/open">
<h3>${Text.words(transfer.kind())} ${transfer.reference()}</h3>
<p><strong>${Amounts.format(transfer.amount(), currency)}</strong>, ${transfer.account()}, ${transfer.date().toString()}</p>
@if(frame.mayAct() && frame.mayMoveMoney())
@template.part.formFields(frame = frame)
<input type="hidden" name="key" value="${frame.newKey()}">
<input type="hidden" name="LINE" value="${line.toString()}">
<input type="hidden" name="TRANSFER" value="${transfer.transferId().toString()}">
<p><label>Reason for the match <input name="note" required maxlength="1000"></label></p>
<p><button>Match with this transfer</button></p>
@endif
</form>
@endfor
</div>
