package dev.paysaga.console.overview;

import static java.math.BigInteger.ZERO;

import dev.paysaga.events.Amounts;
import java.math.BigInteger;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The response of {@code GET /v1/ledger/daily-figures}. */
public record DailyFigures(
        LocalDate firstDay, LocalDate lastDay, boolean complete, List<Day> days, List<Received> receivedByTransfer) {

    public record Received(String currency, BigInteger amount) {}

    /** One currency on one day, or the total of several days. Amounts are minor units. */
    public record Day(
            LocalDate date,
            String currency,
            long payments,
            BigInteger revenue,
            BigInteger refunds,
            BigInteger chargebacks,
            BigInteger fees,
            long declines) {

        public BigInteger net() {
            return revenue.subtract(refunds).subtract(chargebacks).subtract(fees);
        }

        /** An amount without its currency code. */
        public String number(BigInteger amount) {
            return Amounts.format(amount, currency).replace(currency, "").strip();
        }

        public Day plus(Day other) {
            return new Day(
                    date,
                    currency,
                    payments + other.payments,
                    revenue.add(other.revenue),
                    refunds.add(other.refunds),
                    chargebacks.add(other.chargebacks),
                    fees.add(other.fees),
                    declines + other.declines);
        }
    }

    public Map<String, List<Day>> byCurrency() {
        Map<String, List<Day>> found =
                days.stream().collect(Collectors.groupingBy(Day::currency, TreeMap::new, Collectors.toList()));
        receivedByTransfer.forEach(sum -> found.putIfAbsent(
                sum.currency(), List.of(new Day(lastDay, sum.currency(), 0, ZERO, ZERO, ZERO, ZERO, 0))));
        return found;
    }

    /** 0 for the first day. */
    public long position(LocalDate day) {
        return ChronoUnit.DAYS.between(firstDay, day);
    }
}
