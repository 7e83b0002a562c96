package dev.paysaga.account.settlement.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.ConversionAccounts;
import dev.paysaga.account.settlement.domain.CashPosition.OpenItems;
import dev.paysaga.account.settlement.domain.CashPosition.OwnAccount;
import dev.paysaga.account.settlement.domain.CashPosition.SourceItems;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CashPositionTest {

    private static final LocalDate DAY = LocalDate.of(2025, 3, 10);
    private static final Instant START = DAY.atStartOfDay(ZoneOffset.UTC).toInstant();
    private static final Source BANK = new Source(
            "main",
            Source.Type.BANK,
            "EUR",
            List.of(),
            DAY,
            ZoneOffset.UTC,
            0,
            null,
            null,
            null,
            null,
            null,
            null,
            List.of(),
            false);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # suspense | of lines | other suspense now | still failing | still unproven | stated | cleared
            700        | 700      | false              | 0             | 0              | 700    | true
            700        | 700      | true               | 0             | 0              | 700    | true
            700        | 400      | false              | 0             | 0              | 700    | true
            700        | 400      | true               | 0             | 0              | 700    | false
            700        | 700      | false              | 1             | 0              | 700    | false
            700        | 700      | false              | 0             | 5              | 700    | false
            700        | 700      | false              | 0             | 0              | 701    | false
            """)
    void a_date_is_cleared_once_all_that_failed_it_has_settled(
            long suspense, long ofLines, boolean other, long failing, long unproven, long stated, boolean cleared) {
        BigInteger none = BigInteger.ZERO;
        var position = new CashPosition(
                List.of(
                        new OwnAccount(BANK.account(), "EUR", BigInteger.valueOf(suspense), Instant.EPOCH),
                        new OwnAccount("~/SUSPENSE-EUR", "EUR", BigInteger.valueOf(-suspense), Instant.EPOCH)),
                Map.of());
        var items = new SourceItems(
                "main", DAY, stated, none, none, none, BigInteger.TEN, BigInteger.valueOf(unproven), 0, false);
        var since = new CashPosition.Since(2 - failing, failing, failing, BigInteger.valueOf(ofLines));

        ProofOfCash proof = position.prove(
                DAY,
                true,
                List.of(BANK),
                Map.of("main", items),
                Map.of("EUR", new OpenItems(2, 1, 1, 1, since, List.of())),
                other ? Set.of("EUR") : Set.of());

        assertThat(List.of(proof.proven(), proof.cleared())).containsExactly(false, cleared);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # stated | pending | missing | overdue | a further account | proven
            500      | 0       | false   | 0       | ~/EXTERNAL-EUR    | true
            501      | 0       | false   | 0       | ~/EXTERNAL-EUR    | false
                     | 0       | false   | 0       | ~/EXTERNAL-EUR    | false
            500      | 1       | false   | 0       | ~/EXTERNAL-EUR    | false
            500      | 0       | true    | 0       | ~/EXTERNAL-EUR    | false
            500      | 0       | false   | 1       | ~/EXTERNAL-EUR    | false
            500      | 0       | false   | 0       | ~/SUSPENSE-EUR    | false
            500      | 0       | false   | 0       | ~/CLEARING-x-EUR  | false
            500      | 0       | false   | 0       | ~/EXTERNAL-USD    | false
            """)
    void the_cash_is_proven_only_if_nothing_is_open_to_doubt(
            @Nullable Long stated, long pending, boolean missing, long overdue, String further, boolean proven) {
        var position = new CashPosition(
                List.of(
                        new CashPosition.OwnAccount(BANK.account(), "EUR", BigInteger.valueOf(500), START),
                        new CashPosition.OwnAccount(
                                further, further.substring(further.length() - 3), BigInteger.TEN, START)),
                Map.of());
        BigInteger none = BigInteger.ZERO;

        ProofOfCash proof = position.prove(
                null,
                false,
                List.of(BANK),
                Map.of("main", new SourceItems("main", DAY, stated, none, none, none, none, none, pending, missing)),
                Map.of("EUR", new OpenItems(1, 0, 0, overdue, new CashPosition.Since(0, 0, overdue, none), List.of())),
                Set.of());

        assertThat(proof.proven()).isEqualTo(proven);
    }

    @ParameterizedTest
    @CsvSource({"1, 0, true", "1, -1, false", "2, 0, false"})
    void a_converted_currency_is_proven_by_its_providers_source_from_that_sources_start(
            int converter, long firstChargeSecond, boolean proven) {
        var id = new UUID(0, 1);
        var stripe = new Source(
                "stripe",
                Source.Type.PROVIDER,
                "EUR",
                List.of(),
                DAY,
                ZoneOffset.UTC,
                0,
                null,
                null,
                id,
                null,
                null,
                null,
                List.of(),
                false);
        var position = new CashPosition(
                List.of(
                        new CashPosition.OwnAccount(stripe.account(), "EUR", BigInteger.valueOf(900), START),
                        new CashPosition.OwnAccount(
                                ConversionAccounts.key(id, "EUR"), "EUR", BigInteger.valueOf(-900), START),
                        new CashPosition.OwnAccount(
                                ConversionAccounts.key(new UUID(0, converter), "USD"),
                                "USD",
                                BigInteger.valueOf(1000),
                                START),
                        new CashPosition.OwnAccount(
                                Account.clearing(id, "USD"),
                                "USD",
                                BigInteger.TEN,
                                START.plusSeconds(firstChargeSecond))),
                Map.of());
        BigInteger none = BigInteger.ZERO;

        ProofOfCash proof = position.prove(
                null,
                false,
                List.of(stripe),
                Map.of("stripe", new SourceItems("stripe", DAY, 900L, none, none, none, none, none, 0, false)),
                Map.of(),
                Set.of());

        assertThat(proof.proven()).isEqualTo(proven);
        assertThat(proof.currencies())
                .extracting(ProofOfCash.CurrencyProof::surplus)
                .containsExactly(none, none);
    }

    @Test
    void provider_accounts_without_a_source_are_named_even_if_their_balances_cancel_out() {
        var position = new CashPosition(
                List.of(
                        new CashPosition.OwnAccount("~/CLEARING-a-1-EUR", "EUR", BigInteger.TEN, START),
                        new CashPosition.OwnAccount("~/CLEARING-b-2-EUR", "EUR", BigInteger.TEN.negate(), START),
                        new CashPosition.OwnAccount("~/CLEARING-c-3-EUR", "EUR", BigInteger.ZERO, START)),
                Map.of("a-1", "acme"));
        BigInteger none = BigInteger.ZERO;

        ProofOfCash proof = position.prove(
                null,
                false,
                List.of(BANK),
                Map.of("main", new SourceItems("main", DAY, 0L, none, none, none, none, none, 0, false)),
                Map.of(),
                Set.of());

        assertThat(proof.proven()).isFalse();
        assertThat(proof.currencies().getFirst().missingSources())
                .containsExactly(
                        new ProofOfCash.MissingSource("a-1", "acme", DAY, BigInteger.TEN),
                        new ProofOfCash.MissingSource("b-2", null, DAY, BigInteger.TEN.negate()));
    }
}
