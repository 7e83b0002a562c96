package dev.paysaga.account.domain.settlement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.domain.settlement.CashPosition.OpenItems;
import dev.paysaga.account.domain.settlement.CashPosition.SourceItems;
import java.math.BigInteger;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CashPositionTest {

    private static final LocalDate DAY = LocalDate.of(2025, 3, 10);
    private static final Source BANK = new Source(
            "main", Source.Type.BANK, "EUR", List.of(), DAY, ZoneOffset.UTC, 0, null, null, null, null, null, false);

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
        var position = new CashPosition(List.of(
                new CashPosition.OwnAccount(BANK.account(), "EUR", BigInteger.valueOf(500), DAY),
                new CashPosition.OwnAccount(further, further.substring(further.length() - 3), BigInteger.TEN, DAY)));
        BigInteger none = BigInteger.ZERO;

        ProofOfCash proof = position.prove(
                null,
                List.of(BANK),
                Map.of("main", new SourceItems("main", DAY, stated, none, none, none, none, pending, missing)),
                Map.of("EUR", new OpenItems(1, 0, overdue, List.of())));

        assertThat(proof.proven()).isEqualTo(proven);
    }

    @Test
    void provider_accounts_without_a_source_are_named_even_if_their_balances_cancel_out() {
        var position = new CashPosition(List.of(
                new CashPosition.OwnAccount("~/CLEARING-a-1-EUR", "EUR", BigInteger.TEN, DAY),
                new CashPosition.OwnAccount("~/CLEARING-b-2-EUR", "EUR", BigInteger.TEN.negate(), DAY),
                new CashPosition.OwnAccount("~/CLEARING-c-3-EUR", "EUR", BigInteger.ZERO, DAY)));
        BigInteger none = BigInteger.ZERO;

        ProofOfCash proof = position.prove(
                null,
                List.of(BANK),
                Map.of("main", new SourceItems("main", DAY, 0L, none, none, none, none, 0, false)),
                Map.of());

        assertThat(proof.proven()).isFalse();
        assertThat(proof.currencies().getFirst().missingSources())
                .containsExactly(
                        new ProofOfCash.MissingSource("a-1", DAY, BigInteger.TEN),
                        new ProofOfCash.MissingSource("b-2", DAY, BigInteger.TEN.negate()));
    }
}
