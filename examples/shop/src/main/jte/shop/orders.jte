@import dev.example.shop.Order
@import dev.example.shop.Standing
@import java.util.List
@param List<Order> orders
@param boolean demo
@template.shop.layout(title = "Orders", demo = demo, content = @`
<div class="narrow">
  <h1>Latest orders</h1>
  <div class="card">
    @for(Order order : orders)
    <div class="line">
      !{Standing standing = Standing.of(order, false);}
      <a href="${Order.path(order.outTradeNo())}">${order.outTradeNo()}</a>
      <span class="status ${standing.tone()}">${standing.label()}</span>
      <span class="amount">${order.money(order.payerBalance().taken() > 0 ? order.payerBalance().taken() : order.amount())}</span>
    </div>
    @else
    <p>There are no orders yet.</p>
    @endfor
  </div>
</div>
`)
