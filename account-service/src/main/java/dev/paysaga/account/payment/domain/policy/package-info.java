/** The inputs and rules of decisions that do not depend on a payment. */
@NullMarked
package dev.paysaga.account.payment.domain.policy;

import org.jspecify.annotations.NullMarked;
