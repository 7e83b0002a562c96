package dev.paysaga.account.settlement;

import dev.paysaga.events.WorkOrderOpened;
import dev.paysaga.events.WorkOrderResolved;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Shuffles transfers, recalls, orders, marks and refunds for two references. The second extends the first, or differs from it only in
 * punctuation. {@code -Dpaysaga.sequences} sets how often.
 */
class GeneratedInvoicesIT extends InvoiceTestBase {

    private static final int STEPS = 10;

    private final SoftAssertions softly = new SoftAssertions();
    private final List<String> entries = new ArrayList<>();
    private List<JsonNode> lines = List.of();
    private long realMoney;

    /** What has really happened to one invoice. */
    private static final class Truth {
        final String reference;
        final long price;
        final boolean ordersTheRest;
        final List<String> story = new ArrayList<>();
        long planned;
        long bank;
        long online;
        long latestOrder;
        boolean transferred;
        boolean priced;

        @Nullable
        UUID paidOrder;

        @Nullable
        UUID mark;

        String accepted = "";

        Truth(String reference, long price, boolean ordersTheRest) {
            this.reference = reference;
            this.price = price;
            this.ordersTheRest = ordersTheRest;
        }

        boolean isClosed() {
            return paidOrder != null || mark != null;
        }

        String sums() {
            return bank + " " + online + " " + isClosed();
        }
    }

    @Test
    void every_difference_is_reported_and_no_correct_payment_is_refused() {
        openShop();
        var steps = new ArrayList<Runnable>();
        for (int seed = 0; seed < Integer.getInteger("paysaga.sequences", 60); seed++) {
            var random = new SplittableRandom(seed);
            String name = (seed % 4 == 0 ? "2027" : "XH-") + (10_000 + seed);
            String second = seed % 3 == 1 ? name.replaceFirst(".$", "-$0") : name + "-2";
            List<Truth> pair = List.of(new Truth(name, 6000, seed % 5 > 1), new Truth(second, 4000, seed % 5 > 1));
            if (seed % 3 == 1) {
                // Without an order, a reference cannot be told from another spelling of the other one.
                steps.add(() -> pair.forEach(invoice -> place(invoice, false)));
            }
            for (int step = 0; step < STEPS; step++) {
                steps.add(plan(random, pair));
            }
            steps.add(() -> pair.forEach(this::verify));
            if (seed % 25 == 0) {
                // Without these jobs, each assignment reads all earlier transfers.
                steps.add(rollup::run);
                steps.add(matching::run);
            }
        }
        lines = suspend(entries);

        steps.forEach(Runnable::run);

        softly.assertThat(merchantBalance()).isEqualTo(realMoney);
        softly.assertAll();
    }

    private Runnable plan(SplittableRandom random, List<Truth> pair) {
        Truth one = pair.get(random.nextInt(3) / 2);
        long part = random.nextBoolean() ? one.price : one.price / 2;
        return switch (random.nextInt(12)) {
            case 0, 1 ->
                transfer(Map.of(
                        one, random.nextInt(4) > 0 ? part : random.nextBoolean() ? one.price - 50 : one.price * 10));
            case 2 -> transfer(Map.of(one, one.planned > 0 ? -Math.min(part, one.planned) : part));
            case 3 -> {
                long share = pair.stream().allMatch(each -> each.planned >= 2000) ? -2000 : 2000;
                yield transfer(Map.of(pair.getFirst(), share, pair.getLast(), share));
            }
            case 4 -> () -> place(one, false);
            case 5, 6 -> () -> place(one, true);
            case 7, 8, 9 -> () -> toggleMark(one);
            case 10 -> () -> refundUpTo(one, part);
            default ->
                () -> verify(one).forEach(report -> {
                    accept(report);
                    one.accepted = one.sums();
                    one.story.add("accept");
                });
        };
    }

    /** A line for one invoice is first tried as programs of release 0.6.0 do, with the reference as its note. */
    private Runnable transfer(Map<Truth, Long> parts) {
        var shares = new TreeMap<String, Long>();
        parts.forEach((invoice, amount) -> {
            shares.put(invoice.reference, amount);
            invoice.planned += amount;
        });
        long total = shares.values().stream().mapToLong(Long::longValue).sum();
        String text = String.join(" and ", shares.keySet());
        int position = entries.size();
        entries.add(total + " " + text);
        return () -> {
            JsonNode line = lines.get(position);
            if (parts.size() > 1 || isRefused(line, parts.keySet().iterator().next(), total)) {
                state(line, shares).expectStatus().isOk();
                softly.assertThat(assign(line, text))
                        .as("with shares: %s", shares)
                        .isInstanceOf(WorkOrderResolved.class);
            }
            realMoney += total;
            parts.forEach((invoice, amount) -> {
                invoice.bank += amount;
                invoice.transferred = true;
                invoice.story.add("transfer " + amount);
            });
        };
    }

    private boolean isRefused(JsonNode line, Truth invoice, long amount) {
        boolean refused = assign(line, invoice.reference) instanceof WorkOrderOpened;
        long after = invoice.bank + invoice.online + amount;
        if (amount < 0 || after < invoice.price || (after == invoice.price && invoice.isClosed())) {
            softly.assertThat(refused)
                    .as("refusal of a correct %d for %s after %s", amount, invoice.reference, invoice.story)
                    .isFalse();
        }
        return refused;
    }

    private void place(Truth invoice, boolean paid) {
        if (!invoice.isClosed()) {
            boolean rest = invoice.ordersTheRest && invoice.priced && invoice.bank < invoice.price;
            invoice.latestOrder = rest ? invoice.price - invoice.bank : invoice.price;
            UUID order = order(invoice.reference, invoice.latestOrder, paid);
            invoice.priced = true;
            invoice.paidOrder = paid ? order : null;
            invoice.online = paid ? invoice.latestOrder : 0;
            realMoney += invoice.online;
            invoice.story.add((paid ? "pay " : "order ") + invoice.latestOrder);
        }
    }

    private void toggleMark(Truth invoice) {
        if (invoice.mark instanceof UUID record) {
            mark(record, invoice.reference, invoice.latestOrder, true);
            invoice.mark = null;
            invoice.story.add("unmark");
        } else if (!invoice.isClosed()) {
            if (!invoice.priced) {
                place(invoice, false);
            }
            UUID record = newOrder();
            mark(record, invoice.reference, invoice.latestOrder, false);
            invoice.mark = record;
            invoice.story.add("mark");
        }
    }

    private void refundUpTo(Truth invoice, long most) {
        long amount = Math.min(most, invoice.online);
        if (amount > 0 && invoice.paidOrder instanceof UUID order) {
            poll(refund(order, "R" + invoice.online, currency, amount));
            invoice.online -= amount;
            realMoney -= amount;
            invoice.story.add("refund " + amount);
        }
    }

    private List<Report> verify(Truth invoice) {
        List<Report> open = reports(invoice.reference);
        boolean overpaid = invoice.priced && invoice.bank + invoice.online > invoice.price;
        boolean markedShort = invoice.mark != null && invoice.transferred && invoice.bank < invoice.price;
        boolean exposed = invoice.priced && !invoice.isClosed() && invoice.bank == invoice.price;
        boolean mixed =
                invoice.paidOrder != null && invoice.bank != 0 && (invoice.online > 0 || invoice.bank != invoice.price);
        var sums = softly.assertThat(open.stream().map(Report::received).toList())
                .as(
                        "work orders of %s %s after %s",
                        overpaid ? "overpaid" : markedShort ? "underpaid" : "invoice",
                        invoice.reference,
                        invoice.story);
        if (!overpaid && !markedShort && !exposed && !mixed) {
            sums.isEmpty();
        } else if (!open.isEmpty() || !invoice.accepted.equals(invoice.sums())) {
            sums.containsExactly(invoice.bank);
        }
        return open;
    }
}
