@import dev.example.shop.Basket
@import dev.example.shop.Order
@import dev.example.shop.RefundRequest
@import dev.example.shop.Standing
@import java.util.List
@param String number
@param Order order
@param List<String> webhooks
@param boolean returned
@param boolean refused
@param Basket basket
@param RefundRequest refund = null
@param Order late = null
@param List<Basket.Line> missing = null
@param boolean demo
!{Standing standing = Standing.of(order, returned);}
@template.shop.layout(title = "Order " + number, demo = demo, content = @`
<div class="narrow">
  <h1>Order <span>${number}</span></h1>
  <div id="notices" aria-live="polite" data-live>
    @if(late != null)
    <p class="notice">This basket already had a payment, so your later checkout for ${late.money(late.amount())} was not placed or charged.
      @if(!missing.isEmpty())
      Not ordered:
      @for(Basket.Line line : missing)<strong>${line.quantity()} × ${line.product().name()}</strong>. @endfor
      <a href="/#basket">Order the rest</a>
      @endif
    </p>
    @endif
    @if(refused)
    <p class="notice">We did not start your refund, because the order had just changed.</p>
    @endif
  </div>
  <section class="card" id="progress" aria-live="polite" data-live>
    <span class="status ${standing.tone()}" data-status="${order.status()}">${standing.label()}</span>
    <h2>${standing.headline()}</h2>
    @if(!standing.explanation().isEmpty())
    <p>${standing.explanation()}</p>
    @endif
    @if(order.status().equals("PROCESSING") && order.nextAction() != null)
    <a class="button" id="instructions" href="${order.nextAction().url()}">Show the payment instructions</a>
    @elseif(order.nextAction() != null && !returned)
    <a class="button" id="payment-page" href="${order.nextAction().url()}">Continue to payment</a>
    <p><a href="/#basket">Change the basket or the payment method</a></p>
    @elseif(order.instructionsUrl() != null)
    <p><a href="${order.instructionsUrl()}">Show the earlier payment instructions</a></p>
    @elseif(order.status().startsWith("CANCEL") && !number.equals(order.number()))
    <p><a href="${Order.path(order.number())}">See the current order for this basket</a></p>
    @elseif(order.mayPayAgain())
    <form method="post" action="/checkout" id="again">
      <input type="hidden" name="basket" value="${basket.text()}">
      <input type="hidden" name="method" value="provider">
      <button>Try again by card or bank</button>
    </form>
    @endif
    @if(refund != null)
    <form method="post" action="/refund" id="refund">
      <input type="hidden" name="number" value="${number}">
      <input type="hidden" name="refundNo" value="${refund.refundNo()}">
      <button class="quiet">${refund.replaces().isEmpty() ? "Refund" : "Try again to refund"} ${order.money(refund.amount())}</button>
    </form>
    @endif
  </section>
  <section class="card" id="items" data-live>
    <h2>Items</h2>
    @for(Order.Line line : order.lines())
    <div class="line">
      <span>${line.quantity()} × ${line.description() == null ? line.sku() : line.description()}</span>
      <span>${order.money(line.quantity() * line.unitPrice())}</span>
    </div>
    @endfor
    <div class="line"><strong>Total</strong> <strong>${order.money(order.amount())}</strong></div>
    @if(order.payerBalance().taken() > 0)
    <div class="line"><span>Charged</span> <span>${order.money(order.payerBalance().taken())}</span></div>
    @endif
    @if(order.payerBalance().returned() > 0)
    <div class="line"><span>${order.isDisputed() ? "Refunded or taken back by your bank" : "Returned to you"}</span> <span>${order.money(order.payerBalance().returned())}</span></div>
    @endif
  </section>
  @if(demo)
  <section class="card" id="webhooks" data-live>
    <h2>For developers: webhooks</h2>
    @for(String type : webhooks)
    <div class="line"><code>${type}</code> <span>Signature verified</span></div>
    @else
    <p>None has arrived yet.</p>
    @endfor
  </section>
  <p><a href="/console?order=${order.orderId().toString()}" target="_blank">See this order's saga in the console</a></p>
  <p class="hint">Try an outage: stop account-service, and order again. The order waits, and continues when you start the service.
    With Docker, run <code>docker compose kill account</code>, then <code>docker compose start account</code>. Otherwise use the buttons
    on the console's System page. An order that waits for 5 minutes is canceled and its stock released; after <code>./paysaga up</code>,
    the limit is 60 seconds.</p>
  @endif
</div>
`)
