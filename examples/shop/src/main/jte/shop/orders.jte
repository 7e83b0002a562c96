@import dev.example.shop.Money
@import dev.example.shop.Order
@import java.util.List
@param List<Order> orders
@param boolean demo
@template.shop.layout(title = "Orders", demo = demo, content = @`
<div class="narrow">
  <h1>Latest orders</h1>
  <div class="card">
    @for(Order order : orders)
    <div class="line">
      <a href="${Order.path(order.number())}">${order.outTradeNo()}</a>
      <span class="status" data-status="${order.status()}">${order.status()}</span>
      <span class="amount">${Money.format(order.amount(), order.currency())}</span>
    </div>
    @else
    <p>There are no orders yet.</p>
    @endfor
  </div>
</div>
`)
