@import dev.paysaga.console.action.Confirmation
@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.page.Text
@param Frame frame
@param Confirmation page
@template.layout(frame = frame, title = "Confirm: " + page.label(), content = @`
<p class="lead">No money has moved yet. Check each amount and both accounts.</p>
@if(!page.purpose().isEmpty())
<div class="note plain" id="purpose"><p><strong>${page.purpose()}</strong></p></div>
@endif
@if(page.warning() != null)
<div class="note warn" role="alert"><p>${page.warning()}</p></div>
@endif
<div class="scroll" tabindex="0" role="region" aria-label="Transfers">
<table class="stack">
<thead><tr><th scope="col">Amount</th><th scope="col">From</th><th scope="col">To</th></tr></thead>
<tbody>
@for(var transfer : page.transfers())
<tr><td data-label="Amount"><strong>${transfer.amount()}</strong></td><td data-label="From">${transfer.from()}</td><td data-label="To">${transfer.to()}</td></tr>
@endfor
</tbody>
</table>
</div>
<form id="confirmation" method="post" action="${frame.root()}${frame.path()}">
@template.part.formFields(frame = frame)
<input type="hidden" name="confirmed" value="${Confirmation.digest(page.transfers(), page.purpose())}">
@for(var field : page.fields().entrySet())
@for(String value : field.getValue())
<input type="hidden" name="${field.getKey()}" value="${value}">
@endfor
@endfor
<p class="buttons"><button>Confirm ${Text.count(page.transfers().size(), "transfer")}</button> <a href="${frame.root()}${frame.returnTo()}">Cancel</a></p>
</form>
`)
