/**
 * Addresses, secrets and control of a running system. Start at {@link dev.paysaga.cli.processes.PaymentSystem}.
 */
@NullMarked
package dev.paysaga.cli.processes;

import org.jspecify.annotations.NullMarked;
