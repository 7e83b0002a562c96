/** Texts that the console and the command line must agree on. It is not for applications, and may change in any release. */
@NullMarked
package dev.paysaga.events.internal;

import org.jspecify.annotations.NullMarked;
