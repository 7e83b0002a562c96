package dev.paysaga.account.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.cards.CardTestBase;
import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.events.PageClosureRequested;
import dev.paysaga.sandbox.TestCard;
import dev.paysaga.testtools.UtcDay;
import java.math.BigInteger;
import java.time.Duration;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The daily figures equal a plain sum, before and after they are added up. */
class PeriodSumsIT extends CardTestBase {

    @ParameterizedTest
    @ValueSource(strings = {"UTC", "Asia/Katmandu", "America/Los_Angeles"})
    void each_day_has_the_captures_of_that_day_in_its_zone(String name) {
        ZoneId zone = ZoneId.of(name);
        LocalDate first = LocalDate.now(zone).minusDays(29);
        deposit("w", "D2", 10_000).expectStatus().isCreated();
        for (int day : new int[] {0, 3, 15, 29}) {
            OffsetDateTime midnight = first.plusDays(day).atStartOfDay(zone).toOffsetDateTime();
            captureAt(midnight.minusNanos(1000), 100 + day);
            captureAt(midnight, 200 + day);
            captureAt(midnight, 1);
        }
        var plain = new TreeMap<LocalDate, BigInteger>();
        jdbc.sql("select created_at, amount from transfers where kind in ('CAPTURE', 'CHARGE') and currency = 'EUR'")
                .query(row -> {
                    plain.merge(
                            LocalDate.ofInstant(row.getTimestamp(1).toInstant(), zone),
                            BigInteger.valueOf(row.getLong(2)),
                            BigInteger::add);
                });
        Map<LocalDate, BigInteger> expected = plain.subMap(first, first.plusDays(30));

        assertThat(revenueByDay(first, zone)).isEqualTo(expected);
        rollup.run();
        periodSums.run(3);
        assertThat(revenueByDay(first, zone)).isEqualTo(expected);
        assertThat(jdbc.sql("select count(*) from transfers, period_rollup where tx >= upto")
                        .query(Long.class)
                        .single())
                .as("transfers that a reader must add")
                .isZero();
    }

    @Test
    void a_capture_that_commits_late_is_counted_once() {
        UUID late = newOrder();
        poll(reserved(late, "EUR", 1));
        long before = figure("EUR", "revenue");

        transaction.executeWithoutResult(open -> {
            poll(new OrderConfirmed(late, merchant));
            CompletableFuture.runAsync(() -> {
                        deposit("t", "T1", 7).expectStatus().isCreated();
                        assertThat(figure("EUR", "revenue")).isEqualTo(before);
                    })
                    .join();
        });

        assertThat(figure("EUR", "revenue")).isEqualTo(before + 1);
    }

    @Test
    void a_declined_order_counts_once_and_a_canceled_or_unused_one_does_not() {
        long before = figure("EUR", "declines");
        UUID wallet = newOrder();
        UUID canceled = newOrder();

        poll(reserved(wallet, "EUR", 2));
        poll(reserved(wallet, "EUR", 2), new OrderCanceled(wallet, merchant, "PAYMENT_DECLINED"));
        poll(new OrderCanceled(canceled, merchant, "TIMED_OUT"), reserved(canceled, "EUR", 2));
        UUID unused = started();
        stripe.expirePage(page(unused));
        awaitStatus(unused, "FAILED");
        UUID replaced = started();
        poll(new PageClosureRequested(replaced, merchant));
        awaitStatus(replaced, "FAILED");
        UUID card = declinedCard();
        assertThat(figure("EUR", "declines")).isEqualTo(before + 2);

        stripe.pay(page(card), TestCard.PAYS);
        awaitStatus(card, "AUTHORIZED");
        assertThat(figure("EUR", "declines")).isEqualTo(before + 2);
    }

    @Test
    void declines_that_were_stored_before_the_migration_are_found() {
        long before = figure("EUR", "declines");
        UUID known = newOrder();
        UUID wallet = newOrder();
        poll(reserved(known, "EUR", 2), reserved(wallet, "EUR", 2), reserved(newOrder(), "EUR", 1));
        UUID card = declinedCard();
        jdbc.sql("delete from payment_declines where order_id in (?, ?)")
                .params(wallet, card)
                .update();
        jdbc.sql("update period_rollup set declines_before = ?")
                .param(new UUID(-1, -1))
                .update();

        assertThat(json(get(OPS, "/v1/ledger/daily-figures")).path("complete").asBoolean())
                .isFalse();
        periodSums.run(2);

        assertThat(figure("EUR", "declines")).isEqualTo(before + 3);
    }

    @Test
    void only_operators_read_the_figures_and_only_in_a_known_zone() {
        LocalDate today = UtcDay.lasting(Duration.ofSeconds(10));

        get(OPS, "/v1/ledger/daily-figures")
                .expectBody()
                .jsonPath("$.firstDay")
                .isEqualTo(today.minusDays(29).toString());
        get(OPS, "/v1/ledger/daily-figures?zone=Mars").expectStatus().isBadRequest();
        get(token, "/v1/ledger/daily-figures").expectStatus().isForbidden();
    }

    private UUID declinedCard() {
        UUID order = started();
        stripe.pay(page(order), TestCard.DECLINED);
        eventually(() -> assertThat(payment(order).toString()).contains("insufficient_funds"));
        return order;
    }

    private void captureAt(OffsetDateTime time, long amount) {
        UUID order = newOrder();
        poll(reserved(order, "EUR", amount));
        poll(new OrderConfirmed(order, merchant));
        jdbc.sql("""
                do $$ begin
                    alter table transfers disable trigger transfers_are_for_ever;
                    update transfers set created_at = '%s' where order_id = '%s';
                    alter table transfers enable trigger transfers_are_for_ever;
                end $$
                """.formatted(time.toInstant(), order)).update();
    }

    private Map<LocalDate, BigInteger> revenueByDay(LocalDate first, ZoneId zone) {
        return periodSums.read(first, 30, zone).stream()
                .filter(day -> day.currency().equals("EUR") && day.payments() > 0)
                .collect(Collectors.toMap(PeriodSums.DayFigures::date, PeriodSums.DayFigures::revenue));
    }
}
