@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.workorder.LineQuestions.Content
@param Frame frame
@param Content page
!{var order = page.order();}
!{var form = page.form();}
!{String address = "/work-orders/account/" + order.id();}
@template.layout(frame = frame, title = "Is this money already counted?", content = @`
@template.finance.problem(problem = page.problem())
<p class="lead">No money has moved yet. If this line of ${order.money()} is one of the items below, assigning it to ${form.account()} could post the money twice.</p>
<div hx-get="${frame.root()}/finance/lines/${order.aggregateId().toString()}" hx-trigger="load" hx-select="#line"></div>
@template.finance.candidates(frame = frame, order = order, line = page.line())
<h2>None of these</h2>
<form id="other-money" class="card" method="post" action="${frame.root()}${address}">
@template.part.formFields(frame = frame)
<input type="hidden" name="key" value="${frame.newKey()}">
<input type="hidden" name="action" value="${form.action()}">
<input type="hidden" name="account" value="${form.account()}">
<input type="hidden" name="amount" value="${form.amount()}">
@for(var id : page.line().questions(form.account()))
<input type="hidden" name="otherMoney" value="${id.toString()}">
@endfor
<p><label>What is this money for? <input name="note" required maxlength="1000" value="${form.note()}"></label></p>
<p class="buttons"><button class="quiet">This is other money…</button> <a href="${frame.root()}${address}">Back to the work order</a></p>
</form>
`)
