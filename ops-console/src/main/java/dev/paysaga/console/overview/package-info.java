/**
 * The first page: what needs attention, and the figures of the last 30 days.
 *
 * <p>Uses: client, differences, keys, page, provider, recording, system, workorder
 */
@NullMarked
package dev.paysaga.console.overview;

import org.jspecify.annotations.NullMarked;
