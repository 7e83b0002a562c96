package dev.paysaga.account.provider.stripe;

import static dev.paysaga.account.provider.stripe.StripeInquiry.notUnderstood;
import static dev.paysaga.account.provider.stripe.StripeInquiry.present;

import com.stripe.model.BalanceTransaction;
import com.stripe.model.Dispute;
import dev.paysaga.account.provider.ProviderFailure;
import dev.paysaga.account.provider.domain.Snapshot;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * States a dispute's balance transactions in the payment's currency, in which the ledger posts them. If Stripe has converted them,
 * the first withdrawal is the disputed amount, and the others count in proportion to it. A later transaction never changes the
 * amount of an earlier one, which is already posted.
 *
 * @param disputed in minor units of {@code currency}
 * @param earlier the last snapshot, whose amounts stand even if an earlier release converted them in another way
 */
record StripeDisputeAmounts(
        Dispute dispute,
        long disputed,
        String currency,
        @Nullable Snapshot earlier) {

    /** Oldest first. */
    List<Snapshot.BalanceTransaction> transactions() throws ProviderFailure {
        var settled = new ArrayList<BalanceTransaction>();
        for (BalanceTransaction each : present(dispute.getBalanceTransactions(), "balance_transactions")) {
            if (present(each.getAmount(), "amount") != 0) {
                settled.add(each);
            }
        }
        // Stripe documents no order.
        settled.sort(Comparator.comparingLong(StripeDisputeAmounts::created)
                .thenComparingLong(BalanceTransaction::getAmount));
        var posted = new ArrayList<Snapshot.BalanceTransaction>();
        for (BalanceTransaction each : settled) {
            long amount = currency.equalsIgnoreCase(each.getCurrency())
                    ? StripeAmounts.fromStripe(each.getAmount(), currency)
                            .orElseThrow(() -> notUnderstood("the impossible amount " + each.getAmount()))
                    : known(each) instanceof Long known
                            ? known
                            : Long.signum(each.getAmount()) * convertedBack(each, settled, posted);
            posted.add(new Snapshot.BalanceTransaction(present(each.getId(), "id"), amount));
        }
        return posted;
    }

    private @Nullable Long known(BalanceTransaction transaction) {
        return earlier == null
                ? null
                : earlier.disputes().stream()
                        .flatMap(each -> each.transactions().stream())
                        .filter(each -> each.id().equals(transaction.getId()))
                        .map(Snapshot.BalanceTransaction::amount)
                        .findAny()
                        .orElse(null);
    }

    /**
     * @param posted the results for the transactions before it
     * @return at least 1
     */
    private long convertedBack(
            BalanceTransaction transaction, List<BalanceTransaction> settled, List<Snapshot.BalanceTransaction> posted)
            throws ProviderFailure {
        BalanceTransaction withdrawal = settled.stream()
                .filter(each -> each.getAmount() < 0)
                .findFirst()
                .orElseThrow(() -> notUnderstood("a reinstatement without a withdrawal"));
        if (transaction.equals(withdrawal)) {
            return disputed;
        }
        long outstanding = 0;
        for (int i = 0; i < posted.size(); i++) {
            // The order within one second is unknown, so counting such transactions could change the result later.
            if (settled.get(i).equals(withdrawal) || created(settled.get(i)) < created(transaction)) {
                outstanding -= posted.get(i).amount();
            }
        }
        boolean reinstates = transaction.getAmount() > 0 && outstanding > 0;
        boolean hasRates = transaction.getExchangeRate() != null && withdrawal.getExchangeRate() != null;
        boolean comparable = Objects.equals(transaction.getCurrency(), withdrawal.getCurrency());
        long units = Math.abs(transaction.getAmount());
        // Without rates, a full reinstatement differs from a partial one only by its size: a rate rarely falls by
        // a fifth during a dispute. The status must not count, because it changes after the amount is posted.
        if (reinstates && !hasRates && (!comparable || 5 * units > -4 * withdrawal.getAmount())) {
            return outstanding;
        }
        BigDecimal whole = BigDecimal.valueOf(-withdrawal.getAmount());
        if (hasRates || !comparable) {
            whole = whole.multiply(present(transaction.getExchangeRate(), "exchange_rate"))
                    .divide(rate(withdrawal), MathContext.DECIMAL64);
        }
        // Amounts and rates are rounded.
        long tolerance = 2 + whole.movePointLeft(4).longValue();
        if (reinstates && share(units + tolerance, whole) >= Math.min(outstanding, disputed)) {
            return outstanding;
        }
        return share(units - tolerance, whole) <= disputed && disputed <= share(units + tolerance, whole)
                ? disputed
                : Math.max(1, share(units, whole));
    }

    /** @param whole the disputed amount in the same units, at the rate of their time */
    private long share(long units, BigDecimal whole) {
        return BigDecimal.valueOf(units)
                .multiply(BigDecimal.valueOf(disputed))
                .divide(whole, 0, RoundingMode.HALF_EVEN)
                .longValueExact();
    }

    private BigDecimal rate(BalanceTransaction transaction) throws ProviderFailure {
        return currency.equalsIgnoreCase(transaction.getCurrency())
                ? BigDecimal.ONE
                : present(transaction.getExchangeRate(), "exchange_rate");
    }

    private static long created(BalanceTransaction transaction) {
        return Objects.requireNonNullElse(transaction.getCreated(), 0L);
    }
}
