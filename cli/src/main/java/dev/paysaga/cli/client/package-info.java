/**
 * An HTTP client for the services that retries each request until it is answered. Start at {@link
 * dev.paysaga.cli.client.Services}.
 *
 * <p>Uses: processes
 */
@NullMarked
package dev.paysaga.cli.client;

import org.jspecify.annotations.NullMarked;
