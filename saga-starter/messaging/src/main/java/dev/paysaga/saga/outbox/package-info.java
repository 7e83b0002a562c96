/** The transactional outbox: events are inserted in the transaction of their change. Start at {@link Outbox}. */
@NullMarked
package dev.paysaga.saga.outbox;

import org.jspecify.annotations.NullMarked;
