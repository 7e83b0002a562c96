@import dev.paysaga.console.order.OrderItem
@import dev.paysaga.console.order.OrderRows.Purpose
@param OrderItem item
@param Purpose purpose
@if(Boolean.TRUE.equals(purpose.waiting()))<div><span class="state warn">Waits for an answer</span></div>@endif
@if(purpose.unclear() > 0)
<div><span class="state warn">Unclear</span> <span class="more">${item.format(purpose.unclear())} may be a retry or a new return</span></div>
@else
@for(var part : new java.util.TreeMap<>(purpose.replaces()).entrySet())<div class="more">${item.format(part.getValue())} retries ${item.refundName(part.getKey())}</div>@endfor
@endif
@if(purpose.owed() > 0)<div><strong>${item.format(purpose.owed())} still owed</strong></div>@endif
