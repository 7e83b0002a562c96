/** Keeps text from requests and records harmless in a service's log. */
@NullMarked
package dev.paysaga.saga.logging;

import org.jspecify.annotations.NullMarked;
