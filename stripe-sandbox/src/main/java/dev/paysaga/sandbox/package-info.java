/** A stand-in for Stripe, and a client that controls it. It shares no code with the adapter, so that each checks the other. */
@NullMarked
package dev.paysaga.sandbox;

import org.jspecify.annotations.NullMarked;
