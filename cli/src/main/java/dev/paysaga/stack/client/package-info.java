/**
 * An HTTP client for the services that retries each request until it is answered. Start at {@link
 * dev.paysaga.stack.client.Services}.
 *
 * <p>Uses: processes
 */
@NullMarked
package dev.paysaga.stack.client;

import org.jspecify.annotations.NullMarked;
