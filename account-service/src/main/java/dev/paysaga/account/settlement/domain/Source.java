package dev.paysaga.account.settlement.domain;

import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.AccountRole;
import dev.paysaga.account.ledger.domain.ConversionAccounts;
import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.events.Amounts;
import dev.paysaga.saga.EventIds;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A bank or provider account in one currency.
 *
 * @param openingBalance at the beginning of {@code startDate}
 * @param mapping the JSON text of its CSV column mapping
 * @param charset of files that do not name their own; null for the mapping's, or else UTF-8
 * @param providerAccountId null for a bank, and for a provider without an adapter
 * @param payoutText what the bank's lines of this provider's payouts contain
 * @param paysTo the bank source that receives the payouts
 * @param merchantId whose deposits it receives; null for all merchants
 * @param unrelatedTexts what marks unrelated business: words in a bank's debits, such as rent, or a provider's categories
 * @param retired whether no more statements are expected
 */
public record Source(
        String name,
        Type type,
        String currency,
        List<String> accountNumbers,
        LocalDate startDate,
        ZoneId zone,
        long openingBalance,
        @Nullable String mapping,
        @Nullable String charset,
        @Nullable UUID providerAccountId,
        @Nullable String payoutText,
        @Nullable String paysTo,
        @Nullable String merchantId,
        List<String> unrelatedTexts,
        boolean retired) {

    public enum Type {
        BANK,
        PROVIDER
    }

    public Source {
        accountNumbers = List.copyOf(accountNumbers);
        unrelatedTexts = List.copyOf(unrelatedTexts);
    }

    /** The key of the ledger account that mirrors it. */
    public String account() {
        return key(type == Type.BANK ? AccountRole.BANK : AccountRole.CLEARING);
    }

    public String key(AccountRole role) {
        return role.key(providerAccountId == null ? name : providerAccountId.toString(), currency);
    }

    /** Whether this is a clearing account of its provider account, in any currency. The provider can convert from all of them. */
    public boolean settles(String account) {
        return providerAccountId != null && account.startsWith(Account.clearing(providerAccountId, ""));
    }

    /** Only for a source with a provider account. */
    String conversionAccount(String inCurrency) {
        return ConversionAccounts.key(Objects.requireNonNull(providerAccountId), inCurrency);
    }

    public Instant startsAt() {
        return startDate.atStartOfDay(zone).toInstant();
    }

    /** The line id of the transfers that post its opening balance. */
    public UUID openingId() {
        return EventIds.named(0, "account\nOPENING\n" + name);
    }

    /**
     * Posts a change of the opening balance.
     *
     * @param version of the source after the change
     */
    public List<Transfer> openingTransfers(int version, long change) {
        return change == 0
                ? List.of()
                : List.of(Transfer.ofLine(
                        Transfer.Kind.SETTLEMENT,
                        openingId(),
                        Integer.toString(version),
                        account(),
                        Account.external(currency),
                        change,
                        currency));
    }

    public Source withOpeningBalance(long amount) {
        return with(amount, unrelatedTexts);
    }

    public Source withUnrelatedTexts(List<String> texts) {
        return with(openingBalance, texts);
    }

    private Source with(long amount, List<String> texts) {
        return new Source(
                name,
                type,
                currency,
                accountNumbers,
                startDate,
                zone,
                amount,
                mapping,
                charset,
                providerAccountId,
                payoutText,
                paysTo,
                merchantId,
                texts,
                retired);
    }

    /** Whether both stand for the same money, which the proof of cash would count twice. A retired source counts until it is empty. */
    public boolean overlaps(Source other, Predicate<Source> holdsCash) {
        return account().equals(other.account())
                || (currency.equals(other.currency)
                        && other.accountNumbers.stream().anyMatch(this::hasNumber)
                        && Stream.of(this, other).allMatch(each -> !each.retired || holdsCash.test(each)));
    }

    String format(long amount) {
        return Amounts.format(amount, currency);
    }

    boolean isUnrelatedCategory(@Nullable String category) {
        return category != null
                && unrelatedTexts.stream().map(Source::categoryKey).anyMatch(categoryKey(category)::equals);
    }

    /** Stripe writes financing_paydown in its API, and "Financing paydown" in its dashboard. */
    public static String categoryKey(String category) {
        return Words.folded(category).toLowerCase(Locale.ROOT).replace(' ', '_');
    }

    public boolean receivesDepositsOf(@Nullable String merchant) {
        return providerAccountId == null && (merchantId == null || merchantId.equals(merchant));
    }

    /** MT940 can put a bank code before the number, and the currency after it. */
    public boolean hasNumber(String written) {
        String whole = compact(written);
        return accountNumbers.stream()
                .map(Source::compact)
                .flatMap(number -> Stream.of(number, number + currency, number + "/" + currency))
                .anyMatch(number -> whole.equals(number) || whole.endsWith("/" + number));
    }

    private static String compact(String number) {
        return number.replaceAll("[ .-]", "").toUpperCase(Locale.ROOT);
    }
}
