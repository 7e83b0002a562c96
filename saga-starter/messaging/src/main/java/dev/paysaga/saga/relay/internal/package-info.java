/** What the relay needs from the repair of lost events. It is not for applications, and may change in any release. */
@NullMarked
package dev.paysaga.saga.relay.internal;

import org.jspecify.annotations.NullMarked;
