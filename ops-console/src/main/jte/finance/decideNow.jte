@import dev.paysaga.console.page.Frame
@import java.util.UUID
@param Frame frame
@param UUID line
@if(frame.mayAct() && frame.mayMoveMoney())
<form method="post" action="${frame.root()}/finance/lines/${line.toString()}/suspension">
@template.part.formFields(frame = frame)
<input type="hidden" name="key" value="${frame.newKey()}">
<button class="quiet" title="Stop waiting for a match, and see the invoices and transfers that this line may belong to">Decide now</button>
</form>
@endif
