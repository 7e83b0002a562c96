@import dev.paysaga.console.page.Frame
@param Frame frame
@param String email
@if(frame.mayAct())
<form method="post" action="${frame.root()}/payer-erasure">
@template.part.formFields(frame = frame)
<input type="hidden" name="email" value="${email}">
<p><button id="erase-payer" class="quiet">Erase this payer…</button></p>
</form>
@endif
