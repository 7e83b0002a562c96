// The shop's database for docs/integrate/shop.md, in memory. One queue stands for the row locks.
export const baskets = new Map();

let queue = Promise.resolve();

export function updateBasket(id, change) {
  const done = queue.then(() => baskets.has(id) && change(baskets.get(id)));
  queue = done.catch(() => {});
  return done;
}
