// A shop and its customers, on the code of docs/integrate/shop.md.
import assert from 'node:assert/strict';
import { EventEmitter, once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { baskets } from './baskets.mjs';

const handled = new EventEmitter();
const server = createServer(async (request, response) => {
  response.writeHead(await guide.onWebhook(await text(request), request.headers).catch(() => 500)).end();
  handled.emit('webhook');
}).listen(0, '127.0.0.1');
await once(server, 'listening');
const hooks = `http://127.0.0.1:${server.address().port}/paysaga`;

const endpoint = `${process.env.PAYSAGA_URL}/v1/webhook-endpoints/my-shop`;
const headers = { Authorization: `Bearer ${process.env.SETUP_TOKEN}`, 'Content-Type': 'application/json' };
await fetch(endpoint, { method: 'PUT', headers, body: JSON.stringify({ url: hooks }) });
process.env.PAYSAGA_WEBHOOK_SECRET = (await (await fetch(`${endpoint}/secrets`, { headers })).json()).secrets[0].secret;
const guide = await import('./guide.mjs');

const signal = AbortSignal.timeout(180_000);
async function until(condition) {
  while (!condition()) await once(handled, 'webhook', { signal });
}

function newBasket(id, total) {
  baskets.set(id, { id, total, currency: 'EUR', revision: 1, title: 'Tea & cups', payment: null, refunds: [] });
  return baskets.get(id);
}

const pay = (page, form) => fetch(page, { method: 'POST', body: new URLSearchParams(form), redirect: 'manual' });
const CARD = { card: '4242424242424242' };

assert.equal((await fetch(hooks, { method: 'POST', body: '{}' })).status, 400);

// The basket changes while its first page is open.
const basket = newBasket('B 17/ü', 1000);
const first = await guide.checkOut(basket);
assert.match(await (await fetch(first)).text(), /Tea &amp; cups/);
Object.assign(basket, { total: 1590, revision: 2 });
const second = await guide.checkOut(basket);
await pay(first, CARD);
await pay(second, CARD);
await until(() => basket.payment?.status === 'PAID');
assert.deepEqual([basket.payment.amount, basket.payment.metadata.revision], [1590, '2']);
assert.equal(await guide.checkOut(basket), 'https://shop.example/baskets/B%2017%2F%C3%BC?already-paid');

function record(refundNo, returnId, amount) {
  basket.refunds.push({ refundNo, returnId, amount, status: 'REQUESTED' });
  return guide.refund(basket, refundNo);
}

assert.equal((await record('R-1', 1, 500)).status, 'COMPLETED');
assert.equal((await guide.refund(basket, 'R-1')).status, 'COMPLETED');
await until(() => basket.payment.refundedAmount === 500);
await assert.rejects(record('R-1-again', 1, 500), /has not failed/);
basket.refunds.pop();

// The refund fails. A second item leaves its debt, and its retry pays that.
await fetch(process.env.SANDBOX_DASHBOARD, { method: 'POST', body: JSON.stringify({ action: 'FAIL_REFUND', page: second }) });
await until(() => basket.refunds[0].status === 'FAILED');
assert.equal((await record('R-2', 2, 100)).status, 'COMPLETED');
await until(() => basket.payment.refundedAmount === 100 && basket.payment.payerBalance.owedToPayer === 500);
assert.deepEqual((await record('R-1-2', 1, 500)).replaces, { 'R-1': 500 });
await until(() => basket.payment.refundedAmount === 600 && basket.payment.payerBalance.owedToPayer === 0);

// Every response to a refund is lost. As Medusa does, the shop deletes its record, and staff try again under a new number.
const direct = globalThis.fetch;
globalThis.fetch = async (url, request) => {
  const response = await direct(url, request);
  return request.method === 'POST' ? new Response('', { status: 504, headers: { 'Retry-After': '0.01' } }) : response;
};
await assert.rejects(record('R-3', 3, 300), /unavailable/);
globalThis.fetch = direct;
basket.refunds.pop();
await assert.rejects(record('R-4', 4, 300), (error) => error.problem.type.endsWith('order-changed'));
await until(() => basket.payment.refundedAmount === 900);

// Two tabs check out at once, and the customer pays on every page that appears.
const other = newBasket('B-18', 700);
const pages = await Promise.all([guide.checkOut(other), guide.checkOut(other)]);
await Promise.all(pages.filter((page) => !page.startsWith('https://shop.example')).map((page) => pay(page, { method: 'ideal' })));
await until(() => other.payment?.status === 'PAID');

await fetch(endpoint, { method: 'DELETE', headers });
server.close();
server.closeAllConnections();
