@import dev.paysaga.console.page.Text
@import dev.paysaga.console.workorder.DecisionForm
@import dev.paysaga.console.workorder.RefundCase
@import dev.paysaga.console.workorder.domain.RefundChoice
@import dev.paysaga.console.workorder.domain.WorkOrderActions.Input
@param RefundCase story
@param Input input
@param DecisionForm form
!{var refunds = story.refunds();}
@if(input == Input.DEBT && refunds.debts().size() > 1)
<fieldset class="options">
<legend>For which refund?</legend>
@for(var debt : refunds.debts())
@template.part.radio(name = "refund", value = RefundChoice.of(debt), chosen = form.refund(), label = "Only " + debt.name() + ": " + story.format(debt.owed()) + (debt.isCanceledDebt(refunds.all()) ? ", canceled by staff" : ""))
@endfor
@template.part.radio(name = "refund", value = RefundChoice.ALL, chosen = form.refund(), label = "All of them: " + story.order().stake())
</fieldset>
@elseif(input == Input.REPEATED_REFUND)
<fieldset class="options">
<legend>Which refund did it retry?</legend>
@for(var other : refunds.repeatable())
@template.part.radio(name = "refund", value = RefundChoice.of(other), chosen = form.refund(), label = Text.capitalized(other.name()) + ": " + story.format(other.amount()) + " (" + other.outcome() + ")")
@endfor
</fieldset>
<p><label>Part that was a retry <span class="more">Leave empty unless only a part was. A new work order asks about any rest.</span> <input name="amount" autocomplete="off" inputmode="decimal" value="${form.amount()}"></label></p>
@endif
