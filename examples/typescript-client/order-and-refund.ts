// Places an order and refunds it, with types generated from Paysaga's OpenAPI document.
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import createClient from "openapi-fetch";
import type { components, paths } from "./paysaga.js";

type Schemas = components["schemas"];

const paysaga = createClient<paths>({
  baseUrl: process.env.PAYSAGA_URL ?? "http://127.0.0.1:8081",
  headers: { Authorization: `Bearer ${process.env.PAYSAGA_TOKEN}` },
});

// In a real shop, store the key before the first attempt and reuse it for retries.
const newKey = () => ({ "Idempotency-Key": randomUUID() });

async function ok<T>(call: Promise<{ data?: T; error?: Schemas["Problem"] }>): Promise<T> {
  const { data, error } = await call;
  if (data === undefined) throw new Error(`${error?.type}: ${error?.detail}`);
  return data;
}

// Polling keeps this example short. A real shop waits for the webhook.
async function awaitStatus(orderId: string, status: string): Promise<Schemas["Order"]> {
  for (let attempt = 0; attempt < 600; attempt++) {
    const order = await ok(paysaga.GET("/v1/orders/{orderId}", { params: { path: { orderId } } }));
    if (order.status === status) return order;
    if (order.status === "CANCELED") throw new Error(`The order was canceled: ${order.detail}`);
    await sleep(200);
  }
  throw new Error(`Order ${orderId} did not become ${status}`);
}

// Accounts and stock. Repeating these calls has no further effect.
const accountId = "ts-wallet";
const sku = "ts-tea";
const accounts: Schemas["NewAccount"][] = [
  { accountId: "shop", kind: "MERCHANT", currency: "EUR" },
  { accountId, kind: "WALLET", currency: "EUR" },
];
for (const body of accounts) {
  await ok(paysaga.POST("/v1/accounts", { params: { header: newKey() }, body }));
}
await ok(paysaga.POST("/v1/accounts/{accountId}/deposits", {
  params: { header: newKey(), path: { accountId } },
  body: { depositNo: "ts-1", amount: 5000 },
}));
await ok(paysaga.POST("/v1/stock/{sku}/receipts", {
  params: { header: newKey(), path: { sku } },
  body: { receiptNo: "ts-1", quantity: 10 },
}));
const balance = async () =>
  (await ok(paysaga.GET("/v1/accounts/{accountId}", { params: { path: { accountId } } }))).available;

const { orderId } = await ok(paysaga.POST("/v1/orders", {
  params: { header: newKey() },
  body: {
    outTradeNo: randomUUID(),
    payerAccountId: accountId,
    currency: "EUR",
    lines: [{ sku, quantity: 2, unitPrice: 300 }],
  },
}));
const paid = await awaitStatus(orderId, "PAID");
console.log(`${paid.status} ${paid.capturedAmount}, wallet ${await balance()}`);

await ok(paysaga.POST("/v1/orders/{orderId}/refunds", {
  params: { header: newKey(), path: { orderId } },
  body: { refundNo: "R-1", amount: paid.capturedAmount, replaces: {}, restock: [{ sku, quantity: 2 }] },
}));
const refunded = await awaitStatus(orderId, "REFUNDED");
console.log(`${refunded.status} ${refunded.refundedAmount}, wallet ${await balance()}`);
