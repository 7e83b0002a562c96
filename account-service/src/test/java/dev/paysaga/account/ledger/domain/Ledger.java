package dev.paysaga.account.ledger.domain;

import java.math.BigInteger;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Adds up transfers one by one: a simple second implementation that tests compare with the real one. */
public final class Ledger {

    /**
     * An account's balance, in minor units. The ledger's own accounts may exceed the limit of a wallet.
     *
     * @param posted credits minus debits
     * @param held the sum of open holds
     */
    public record Balance(BigInteger posted, BigInteger held) {

        public static final Balance ZERO = new Balance(BigInteger.ZERO, BigInteger.ZERO);

        private Balance post(BigInteger amount) {
            return new Balance(posted.add(amount), held);
        }

        private Balance hold(BigInteger amount) {
            return new Balance(posted, held.add(amount));
        }
    }

    private final Map<String, Balance> balances = new HashMap<>();
    private final Set<UUID> ids = new HashSet<>();
    private final Set<UUID> openHolds = new HashSet<>();

    /** The balances of all accounts named by these transfers, by key. It checks them as {@link #add} does. */
    public static Map<String, Balance> balances(Collection<Transfer> transfers) {
        var ledger = new Ledger();
        transfers.forEach(ledger::add);
        return ledger.balances;
    }

    public Balance balance(String account) {
        return balances.getOrDefault(account, Balance.ZERO);
    }

    /** @throws IllegalStateException if a transfer is there twice, or a hold is ended twice or was never made */
    public void add(Transfer transfer) {
        if (!ids.add(transfer.id())) {
            throw new IllegalStateException("the ledger has this transfer twice: " + transfer);
        }
        BigInteger amount = BigInteger.valueOf(transfer.amount());
        Balance debit = balance(transfer.debitAccount());
        Balance credit = balance(transfer.creditAccount());
        if (transfer.kind() == Transfer.Kind.HOLD) {
            openHolds.add(transfer.id());
            debit = debit.hold(amount);
        } else if (transfer.pendingOf() != null) {
            if (!openHolds.remove(transfer.pendingOf())) {
                throw new IllegalStateException("this transfer ends no open hold: " + transfer);
            }
            debit = debit.hold(amount.negate());
        }
        if (transfer.kind().movesMoney()) {
            debit = debit.post(amount.negate());
            credit = credit.post(amount);
        }
        balances.put(transfer.debitAccount(), debit);
        balances.put(transfer.creditAccount(), credit);
    }
}
