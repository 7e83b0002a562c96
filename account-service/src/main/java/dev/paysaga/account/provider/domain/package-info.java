/** What is sent to a payment provider and what it reports. All amounts are ISO 4217 minor units. */
@NullMarked
package dev.paysaga.account.provider.domain;

import org.jspecify.annotations.NullMarked;
