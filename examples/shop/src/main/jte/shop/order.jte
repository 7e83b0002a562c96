@import dev.example.shop.Basket
@import dev.example.shop.Money
@import dev.example.shop.Order
@import java.util.List
@param Order order
@param List<String> webhooks
@param boolean returned
@param Basket basket
@param boolean demo
@template.shop.layout(title = "Order " + order.number(), demo = demo, content = @`
<div class="narrow">
  <h1>Order <span>${order.number()}</span></h1>
  <section class="card" id="progress" aria-live="polite" data-live>
    <span class="status" data-status="${order.status()}">${order.status()}</span>
    <h2>${order.summary(returned)}</h2>
    @if(order.detail() != null)
    <p>${order.detail()}</p>
    @endif
    @if(order.status().equals("PROCESSING"))
    <p>A direct debit or voucher takes a few business days. Your items are reserved, and we ship them once the money has arrived. Please do not pay again.</p>
    @if(order.nextAction() != null)
    <a class="button" id="instructions" href="${order.nextAction().url()}">Show the payment instructions</a>
    @endif
    @elseif(order.nextAction() != null && !returned)
    <a class="button" id="payment-page" href="${order.nextAction().url()}">Continue to payment</a>
    <p><a href="/#basket">Change the basket or the payment method</a></p>
    @elseif(order.instructionsUrl() != null)
    <p><a href="${order.instructionsUrl()}">Show the earlier payment instructions</a></p>
    @elseif(order.status().equals("CANCELING") && !order.wasPaidBefore())
    <p>If you have already paid, you will get a refund. For a direct debit, that can take a few business days.</p>
    @elseif(order.mayPayAgain())
    <form method="post" action="/checkout" id="again">
      <input type="hidden" name="basket" value="${basket.text()}">
      <input type="hidden" name="method" value="provider">
      <button>Try again by card or bank</button>
    </form>
    @endif
    @if(order.refundable() > 0 && !webhooks.isEmpty() && webhooks.getLast().equals("order.refund_failed"))
    <p class="notice">Your last refund failed. Please contact us.</p>
    @endif
    @if(order.refundable() > 0)
    <form method="post" action="/refund" id="refund">
      <input type="hidden" name="number" value="${order.number()}">
      <input type="hidden" name="version" value="${order.version()}">
      <button class="quiet">Refund ${Money.format(order.refundable(), order.currency())}</button>
    </form>
    @endif
  </section>
  <section class="card" id="items" data-live>
    <h2>Items</h2>
    @for(Order.Line line : order.lines())
    <div class="line">
      <span>${line.quantity()} × ${line.description() == null ? line.sku() : line.description()}</span>
      <span>${Money.format(line.quantity() * line.unitPrice(), order.currency())}</span>
    </div>
    @endfor
    <div class="line"><strong>Total</strong> <strong>${Money.format(order.amount(), order.currency())}</strong></div>
    @if(order.refundedAmount() > 0)
    <div class="line"><span>Refunded</span> <span>${Money.format(order.refundedAmount(), order.currency())}</span></div>
    @endif
  </section>
  <section class="card" id="webhooks" data-live>
    <h2>Webhooks</h2>
    @for(String type : webhooks)
    <div class="line"><code>${type}</code> <span>Signature verified</span></div>
    @else
    <p>None has arrived yet.</p>
    @endfor
  </section>
  @if(demo)
  <p><a href="/console?order=${order.orderId().toString()}" target="_blank">See this order's saga in the console</a></p>
  <p class="hint">Try an outage: stop account-service, and order again. The order waits, and continues when you start the service.
    With Docker, run <code>docker compose kill account</code>, then <code>docker compose start account</code>. Otherwise use the buttons
    on the console's System page. An order that waits for 5 minutes is canceled and its stock released; after <code>./paysaga up</code>,
    the limit is 60 seconds.</p>
  @endif
</div>
`)
