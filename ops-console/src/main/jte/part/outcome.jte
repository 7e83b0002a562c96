@import dev.paysaga.console.page.Frame
@import dev.paysaga.console.action.RecordedAction
@import dev.paysaga.console.action.RecordedAction.Outcome
@param Frame frame
@param RecordedAction action
@param String refusal = null
@if(action != null)
@if(action.outcome() == Outcome.DONE)
<div class="note good" role="status"><p><strong>Done.</strong> ${action.title()}</p></div>
@elseif(action.outcome() == Outcome.PROPOSED)
<div class="note warn" role="status"><p><strong>Proposed.</strong> ${action.title()}</p><p>It exceeds what you may decide alone within 24 hours. No money moves until a second person approves the <a href="${frame.root()}/work-orders?service=${action.service()}">work order</a>.</p></div>
@elseif(action.outcome() == Outcome.REFUSED)
<div class="note bad" role="alert"><p><strong>Refused. Nothing was changed.</strong> ${refusal == null ? action.problem() : refusal}</p></div>
@else
<div class="note warn" role="alert">
<p><strong>The outcome is unknown.</strong> ${action.service()} ${action.status() != null && action.status() != 0 ? "responded: " : ""}${action.problem()}</p>
<p>Retrying is safe: the action takes effect at most once.</p>
@template.part.repeat(frame = frame, action = action)
</div>
@endif
@endif
