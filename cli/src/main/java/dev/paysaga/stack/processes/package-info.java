/**
 * Addresses, secrets and control of a running system. Start at {@link dev.paysaga.stack.processes.PaymentSystem}.
 */
@NullMarked
package dev.paysaga.stack.processes;

import org.jspecify.annotations.NullMarked;
