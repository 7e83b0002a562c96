package dev.paysaga.account.settlement.domain;

import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What a bank or a provider reports as its balance.
 *
 * @param fingerprint identifies a bank's statement in any format; null for a provider
 * @param interim whether it is from an intraday report or a page, so that more lines of its day can follow
 */
public record StatedBalance(
        LocalDate date, long amount, @Nullable UUID fingerprint, boolean interim) {

    public StatedBalance(LocalDate date, long amount, @Nullable UUID fingerprint) {
        this(date, amount, fingerprint, false);
    }
}
