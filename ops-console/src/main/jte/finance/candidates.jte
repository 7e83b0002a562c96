@import dev.paysaga.console.client.WorkOrderItem
@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.workorder.SuspendedLine
@import dev.paysaga.events.Amounts
@param Frame frame
@param WorkOrderItem order
@param SuspendedLine line
!{String currency = String.valueOf(order.currency());}
@for(var debt : line.candidates().debts())
<div class="note warn"><p>${Amounts.format(-debt.amount(), currency)} is still owed for order ${debt.orderName()}. If this line paid it, <a href="${frame.root()}/work-orders/account/${debt.workOrderId().toString()}">record that payment</a> and send nothing more. Then come back and match the two.</p></div>
@endfor
@if(!line.candidates().transfers().isEmpty())
<h2>Open transfers that it may be</h2>
<p>If the line is one of these, match the two. That account has already been credited or debited. If the amounts differ, only the difference stays in suspense.</p>
<div class="choices">
@for(var transfer : line.candidates().transfers())
<form class="card" method="post" action="${frame.root()}/finance/open">
<h3>${transfer.title()}</h3>
<p><strong>${Amounts.format(transfer.amount(), currency)}</strong>, ${transfer.account()}, ${transfer.date().toString()}</p>
@if(order.amount() != transfer.amount())<p><span class="state warn">Different amount</span> The line has ${order.money()}. Check that it is the same payment.</p><input type="hidden" name="acceptDifference" value="true">@endif
@if(frame.mayAct() && frame.mayMoveMoney())
@template.part.formFields(frame = frame)
<input type="hidden" name="key" value="${frame.newKey()}">
<input type="hidden" name="LINE" value="${order.aggregateId().toString()}">
<input type="hidden" name="TRANSFER" value="${transfer.transferId().toString()}">
<p><label>Reason for the match <input name="note" required maxlength="1000"></label></p>
<p><button>Match with this transfer</button></p>
@endif
</form>
@endfor
</div>
@endif
