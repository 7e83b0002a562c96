/** The running time by which outbox and inbox expire. It is not for applications, and may change in any release. */
@NullMarked
package dev.paysaga.saga.outbox.internal;

import org.jspecify.annotations.NullMarked;
