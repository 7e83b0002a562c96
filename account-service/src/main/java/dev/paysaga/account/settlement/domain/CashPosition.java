package dev.paysaga.account.settlement.domain;

import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.AccountRole;
import dev.paysaga.account.ledger.domain.ConversionAccounts;
import dev.paysaga.account.settlement.domain.ProofOfCash.CurrencyProof;
import dev.paysaga.account.settlement.domain.ProofOfCash.MissingSource;
import dev.paysaga.account.settlement.domain.ProofOfCash.SourceProof;
import dev.paysaga.account.settlement.domain.ProofOfCash.Status;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The ledger's side of the proof of cash at one moment.
 *
 * @param own the ledger's own accounts. All other money belongs to wallets and merchants, since the ledger sums to zero
 * @param merchants by the id of their provider account
 */
public record CashPosition(List<OwnAccount> own, Map<String, String> merchants) {

    /** After so many days without a new balance, a statement is missing. */
    public static final int DAYS_BETWEEN_STATEMENTS = 5;

    /**
     * @param balance debits less credits, so cash is positive
     * @param since the time of its first debit; for a provider account without any source, its registration if that is earlier
     */
    public record OwnAccount(String key, String currency, BigInteger balance, Instant since) {}

    /**
     * How a source's lines and transfers stand relative to its latest stated balance. See {@link SourceProof}.
     *
     * @param stillUnproven the unproven payouts that no bank has confirmed since
     */
    public record SourceItems(
            String source,
            @Nullable LocalDate statedOn,
            @Nullable Long stated,
            BigInteger linesNotPosted,
            BigInteger transfersNotStated,
            BigInteger reserves,
            BigInteger unprovenPayouts,
            BigInteger stillUnproven,
            long pendingLines,
            boolean statementMissing) {}

    /** @param first the most urgent ones */
    public record OpenItems(
            long open, long lines, long suspended, long overdue, Since since, List<ProofOfCash.OpenItem> first) {
        static final OpenItems NONE = new OpenItems(0, 0, 0, 0, new Since(0, 0, 0, BigInteger.ZERO), List.of());
    }

    /**
     * What has become of the open items.
     *
     * @param stillFailing the suspended and overdue ones that have not settled
     * @param linesInSuspense the amount that the lines had in suspense on the date
     */
    public record Since(long settled, long undecidedLines, long stillFailing, BigInteger linesInSuspense) {}

    /**
     * @param open by currency
     * @param otherSuspense the currencies that still have money in suspense from the date, which is no line's
     */
    public ProofOfCash prove(
            @Nullable LocalDate date,
            boolean dateFinal,
            List<Source> sources,
            Map<String, SourceItems> items,
            Map<String, OpenItems> open,
            Set<String> otherSuspense) {
        List<SourceProof> bySource = sources.stream()
                .map(source -> prove(source, Objects.requireNonNull(items.get(source.name()))))
                .toList();
        // A currency that came into use later must not change the proof of a date.
        List<CurrencyProof> byCurrency = own.stream()
                .filter(account -> date == null
                        || account.balance().signum() != 0
                        || open.containsKey(account.currency())
                        || sources.stream().anyMatch(source -> source.account().equals(account.key())))
                .map(OwnAccount::currency)
                .distinct()
                .sorted()
                .map(currency -> prove(currency, sources, open.getOrDefault(currency, OpenItems.NONE)))
                .toList();
        boolean agrees = !sources.isEmpty()
                && IntStream.range(0, sources.size()).allMatch(i -> agrees(sources.get(i), bySource.get(i)))
                && byCurrency.stream().allMatch(currency -> isCovered(currency, sources));
        boolean proven = agrees
                && bySource.stream().allMatch(source -> source.unprovenPayouts().signum() == 0)
                && byCurrency.stream()
                        .allMatch(sums ->
                                sums.suspense().signum() == 0 && sums.suspendedCount() + sums.overdueCount() == 0);
        boolean settled = agrees
                && date != null
                && sources.stream()
                        .map(source -> Objects.requireNonNull(items.get(source.name())))
                        .allMatch(source -> source.stillUnproven().signum() == 0)
                && byCurrency.stream()
                        .allMatch(sums -> hasSettled(
                                sums,
                                open.getOrDefault(sums.currency(), OpenItems.NONE)
                                        .since(),
                                otherSuspense.contains(sums.currency())));
        return new ProofOfCash(
                date,
                dateFinal,
                proven,
                proven || settled,
                open.values().stream().mapToLong(OpenItems::lines).sum(),
                open.values().stream()
                        .mapToLong(each -> each.since().undecidedLines())
                        .sum(),
                bySource,
                byCurrency);
    }

    private SourceProof prove(Source source, SourceItems items) {
        BigInteger ledger = balance(source.account());
        Long stated = items.stated();
        BigInteger unexplained = stated == null
                ? null
                : BigInteger.valueOf(stated)
                        .subtract(ledger)
                        .subtract(items.linesNotPosted())
                        .add(items.transfersNotStated())
                        .add(items.reserves());
        Status status =
                unexplained == null ? Status.UNPROVEN : unexplained.signum() == 0 ? Status.PROVEN : Status.DIFFERS;
        return new SourceProof(
                source.name(),
                source.type(),
                source.currency(),
                source.account(),
                status,
                items.statedOn(),
                stated,
                ledger,
                items.linesNotPosted(),
                items.transfersNotStated(),
                items.reserves(),
                unexplained,
                balance(source.key(AccountRole.TRANSIT)),
                balance(source.key(AccountRole.FEES)),
                items.unprovenPayouts(),
                items.pendingLines(),
                items.statementMissing());
    }

    private CurrencyProof prove(String currency, List<Source> sources, OpenItems open) {
        Predicate<OwnAccount> inCurrency = account -> account.currency().equals(currency);
        BigInteger cash = sum(inCurrency.and(
                account -> AccountRole.of(account.key()) instanceof AccountRole role && role != AccountRole.FEES));
        BigInteger owed = sum(inCurrency);
        BigInteger suspense = balance(Account.suspense(currency)).negate();
        BigInteger converted = sum(inCurrency.and(account -> ConversionAccounts.isOne(account.key())))
                .negate();
        List<MissingSource> missing = own.stream()
                .filter(inCurrency)
                .filter(account -> AccountRole.of(account.key()) == AccountRole.CLEARING
                        && account.balance().signum() != 0
                        && sources.stream().noneMatch(source -> source.account().equals(account.key())))
                .flatMap(account -> missingSource(account, sources).stream())
                .sorted(Comparator.comparing(MissingSource::providerAccountId))
                .toList();
        return new CurrencyProof(
                currency,
                cash,
                owed,
                suspense,
                converted,
                cash.subtract(owed).subtract(suspense).subtract(converted),
                missing,
                open.open(),
                open.suspended(),
                open.overdue(),
                open.since().settled(),
                open.first());
    }

    /** The source in which a currency settles confirms its transfers, but only from that source's start. */
    private Optional<MissingSource> missingSource(OwnAccount clearing, List<Source> sources) {
        String holder = AccountRole.CLEARING.holder(clearing.key());
        Optional<Source> settling = sources.stream()
                .filter(source -> source.settles(clearing.key()) && converts(source, clearing.currency()))
                .min(Comparator.comparing(Source::startsAt));
        if (settling.isEmpty()) {
            return Optional.of(new MissingSource(
                    holder,
                    merchants.get(holder),
                    LocalDate.ofInstant(clearing.since(), ZoneOffset.UTC),
                    clearing.balance()));
        }
        return settling.filter(source -> clearing.since().isBefore(source.startsAt()))
                .map(source ->
                        new MissingSource(holder, merchants.get(holder), source.startDate(), clearing.balance()));
    }

    /** Whether the source's provider has ever converted this currency. */
    private boolean converts(Source source, String currency) {
        return source.providerAccountId() != null
                && own.stream().anyMatch(account -> account.key().equals(source.conversionAccount(currency)));
    }

    /** A retired source without money needs no statement. */
    private static boolean agrees(Source source, SourceProof proof) {
        boolean unused = source.retired()
                && proof.status() == Status.UNPROVEN
                && proof.ledger().signum() == 0;
        return (proof.status() == Status.PROVEN || unused) && proof.pendingLines() == 0 && !proof.statementMissing();
    }

    private boolean isCovered(CurrencyProof proof, List<Source> sources) {
        boolean covered = proof.owed().signum() == 0
                || sources.stream()
                        .anyMatch(source ->
                                source.currency().equals(proof.currency()) || converts(source, proof.currency()));
        return covered && proof.missingSources().isEmpty();
    }

    /** Suspense that is no line's has no open item, so it has settled only if none is left. */
    private static boolean hasSettled(CurrencyProof proof, Since since, boolean otherSuspenseNow) {
        return since.stillFailing() == 0
                && (!otherSuspenseNow || proof.suspense().equals(since.linesInSuspense()));
    }

    private BigInteger balance(String key) {
        return sum(account -> account.key().equals(key));
    }

    private BigInteger sum(Predicate<OwnAccount> accounts) {
        return own.stream().filter(accounts).map(OwnAccount::balance).reduce(BigInteger.ZERO, BigInteger::add);
    }
}
