@import dev.paysaga.console.order.PayerErasurePage.Content
@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.page.Text
@param Frame frame
@param Content page
@template.layout(frame = frame, title = "Erase a payer", content = @`
<div class="narrow">
@if(page.reply() != null && page.reply().value() != null)
<div class="note good" role="status"><p><strong>Done.</strong> The payer's details were erased from ${Text.count(page.reply().value().payments(), "payment")}. No payment has that address now.</p></div>
@else
@if(page.reply() != null)<div class="note bad" role="alert"><p><strong>The payer may not be erased yet.</strong> It is safe to try again. account-service: ${page.reply().problem()}</p></div>@endif
<form id="erasure" class="card" method="post" action="${frame.root()}/payer-erasure">
@template.part.formFields(frame = frame)
<input type="hidden" name="key" value="${frame.newKey()}">
<input type="hidden" name="email" value="${page.email()}">
<p>Erases the address <strong>${page.email()}</strong>, the payment method and the last four digits from all of this payer's payments, at every merchant. This cannot be undone.</p>
<p class="buttons"><button class="danger">Erase payer</button> <a href="${frame.root()}/orders">Cancel</a></p>
</form>
@endif
<p class="more">Orders, amounts and the texts of bank lines stay. An erasure does not reach backups, exported files or the provider's copies.</p>
</div>
`)
