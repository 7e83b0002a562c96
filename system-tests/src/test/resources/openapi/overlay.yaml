# What the merged OpenAPI document adds to those of the services.
info:
  title: Paysaga merchant API
  version: v1
  description: |
    Orders, refunds, stock, accounts and webhooks, at one base URL.

    - **Authentication.** Send an API key, or a JWT, with the operation's scope as the bearer token.
    - **Idempotency.** Use a new `Idempotency-Key` for each POST, and the same key for its retries. A retry gets the first response.
    - **Money.** Amounts are integers in the minor units of ISO 4217: `300` is 3.00 EUR, 3.00 HUF or 300 JPY. The decimals of JavaScript's `Intl` and of Stripe differ for some currencies.
    - **Errors.** Errors are `application/problem+json`. Branch on `type`, because `detail` can change.
    - **Compatibility.** Unknown request fields are rejected. Responses can gain fields.

    To try requests on a local stack, choose **Authorize** and paste the output of:

        ./paysaga token --merchant acme --scope orders:write orders:read stock:write accounts:write accounts:read notifications:write providers:write

# An operation gets the tag with the longest prefix of its path.
tags:
  - { name: Orders, description: "Place, capture, cancel and read orders", paths: [/v1/orders] }
  - { name: Refunds, description: Return all or part of a payment, paths: ["/v1/orders/{orderId}/refunds", /v1/refunds] }
  - { name: Stock, description: "Stock levels, receipts and reservations", paths: [/v1/stock, /v1/reservations] }
  - { name: Accounts, description: The merchant's account and its customers' wallets, paths: [/v1/accounts] }
  - { name: Payments, description: The payment of each order, paths: [/v1/payments, /v1/payer-erasures] }
  - { name: Card providers, description: Connect Stripe and receive its events, paths: [/v1/provider-] }
  - { name: Webhook endpoints, description: Where webhooks are sent, paths: [/v1/webhook-endpoint] }
  - { name: Webhook deliveries, description: "What was sent, and replays", paths: [/v1/webhook-, /v1/notifications] }

# Schemas whose names are clear only within their service. Other names lose the suffix View, and get the service's name as a prefix
# if they clash. Generated clients use these names, so do not change one after a release.
names:
  order.Entry: OrderHistoryEntry
  order.History: OrderHistory
  order.Line: OrderLine
  order.Page: OrderPage
  inventory.Correction: AdjustmentRequest
  inventory.Goods: ReceiptRequest
  inventory.Line: ReservationLine
  inventory.NamedGoods: NamedReceiptRequest
  inventory.Returned: ReservationRestock
  inventory.ViewAnswer: Reservation
  account.CallView: ProviderCall
  account.CardView: CardPayment
  account.OwnAccount: AccountReference
  account.Page: TransferPage
  account.References: ProviderReferences
  account.RefundView: PaymentRefund
  notification.Event: WebhookType
  notification.Events: WebhookTypes
  notification.Told: Notification

# Request bodies by operationId.
examples:
  account.open: { accountId: wallet-1, kind: WALLET, currency: EUR }
  account.deposit: { depositNo: D-1, amount: 5000 }
  namedaccount.deposit: { accountId: wallet-1, depositNo: D-1, amount: 5000 }
  namedaccount.close: { accountId: wallet-2 }
  stock.receive: { receiptNo: S-1, quantity: 10 }
  stock.receiveNamed: { sku: tea, receiptNo: S-1, quantity: 10 }
  adjustment.adjust: { sku: tea, adjustmentNo: count-7, quantity: -3, reason: broken }
  order.place:
    outTradeNo: T-1001
    payerAccountId: wallet-1
    currency: EUR
    lines: [{ sku: tea, quantity: 2, unitPrice: 300 }]
  order.capture: { captureNo: C-1 }
  refund.request: { refundNo: R-1, amount: 300, restock: [{ sku: tea, quantity: 1 }] }
  webhookendpoint.put: { url: "https://shop.example/webhooks" }
  webhookendpoint.putDefault: { url: "https://shop.example/webhooks" }
