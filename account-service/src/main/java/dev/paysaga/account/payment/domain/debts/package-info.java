/** What failed card refunds owe, and what later refunds are meant for. Start at {@code RefundDebts}. */
@NullMarked
package dev.paysaga.account.payment.domain.debts;

import org.jspecify.annotations.NullMarked;
