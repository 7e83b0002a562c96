/**
 * What is sent to a payment provider and what it reports. All amounts are ISO 4217 minor units.
 *
 * <p>This is the domain of the feature {@code provider}. It keeps its released name, because adapters are compiled against it.
 */
@NullMarked
package dev.paysaga.account.domain.provider;

import org.jspecify.annotations.NullMarked;
