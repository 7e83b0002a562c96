/** What the consumers need from the repair of lost events. It is not for applications, and may change in any release. */
@NullMarked
package dev.paysaga.saga.inbox.internal;

import org.jspecify.annotations.NullMarked;
