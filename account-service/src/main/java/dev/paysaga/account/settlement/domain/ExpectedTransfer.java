package dev.paysaga.account.settlement.domain;

import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.AccountRole;
import dev.paysaga.account.ledger.domain.Transfer;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A transfer that a statement line must confirm.
 *
 * @param account the CLEARING, TRANSIT or EXTERNAL account that it changed
 * @param source null for EXTERNAL, which any source of the merchant's deposits can confirm
 * @param amount of the expected line
 * @param reference the number of a deposit or withdrawal, or the provider's id
 * @param offsetBy for a payout and its reversal, the other one
 */
public record ExpectedTransfer(
        UUID id,
        Transfer.Kind kind,
        String account,
        @Nullable String source,
        @Nullable String merchantId,
        String currency,
        long amount,
        @Nullable String reference,
        LocalDate date,
        Instant createdAt,
        @Nullable UUID matchId,
        @Nullable UUID offsetBy) {

    /** How long a line may follow its transfer. */
    public static final int DAYS_TO_SETTLE = 7;

    /**
     * A transfer of the ledger that posts no statement line.
     *
     * @param gain what {@code account} was debited; negative for a credit
     */
    public record Posted(
            UUID id,
            Transfer.Kind kind,
            String account,
            String currency,
            long gain,
            @Nullable String merchantId,
            @Nullable String reference,
            Instant createdAt) {}

    /**
     * The accounts whose transfers this source confirms.
     *
     * @param withoutSource clearing accounts that have no source of their own
     */
    public static List<String> accountsOf(Source source, List<String> withoutSource) {
        var accounts =
                new ArrayList<>(withoutSource.stream().filter(source::settles).toList());
        if (source.type() == Source.Type.PROVIDER) {
            accounts.addAll(List.of(source.account(), source.key(AccountRole.TRANSIT)));
        }
        if (source.providerAccountId() == null && !source.retired()) {
            accounts.add(Account.external(source.currency()));
        }
        return accounts;
    }

    /** @return empty if the source need not confirm it */
    public static Optional<ExpectedTransfer> of(Source source, Posted transfer) {
        boolean outside = transfer.account().equals(Account.external(source.currency()));
        if (transfer.createdAt().isBefore(source.startsAt())
                || (outside && !source.receivesDepositsOf(transfer.merchantId()))) {
            return Optional.empty();
        }
        return Optional.of(new ExpectedTransfer(
                transfer.id(),
                transfer.kind(),
                transfer.account(),
                outside ? null : source.name(),
                transfer.merchantId(),
                transfer.currency(),
                transfer.gain(),
                transfer.reference(),
                LocalDate.ofInstant(transfer.createdAt(), source.zone()),
                transfer.createdAt(),
                null,
                null));
    }

    /** The reference as it is compared. */
    public @Nullable String lookup() {
        return reference != null && kind.isNumbered() ? Words.folded(reference) : reference;
    }

    /** Whether it is a provider's payout, or the reversal of one. */
    public boolean isPayout() {
        return kind == Transfer.Kind.SETTLEMENT;
    }

    /** Whether it is a deposit, a withdrawal or a payment elsewhere. */
    boolean isOutside() {
        return account.equals(Account.external(currency));
    }

    public boolean isMatchable() {
        return matchId == null || offsetBy != null;
    }

    ExpectedTransfer with(@Nullable UUID match, @Nullable UUID offset) {
        return new ExpectedTransfer(
                id, kind, account, source, merchantId, currency, amount, reference, date, createdAt, match, offset);
    }
}
