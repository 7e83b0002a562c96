package dev.paysaga.account.settlement.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.settlement.domain.StatementLine.Status;
import dev.paysaga.account.settlement.domain.Unconfirmed.State;
import dev.paysaga.statements.Line;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * A payer's money arrives exact, short, in excess, in parts or combined, before or after the shop records it. A stranger's line
 * can have the same bare number. An operator assigns
 * suspended lines at random. {@code -Dpaysaga.months=10000} runs more cases.
 */
class GeneratedPayersTest {

    private static final int CASES = Integer.getInteger("paysaga.months", 1000);
    private static final LocalDate DAY = LocalDate.of(2025, 3, 10);
    private static final String STRANGERS = "Tax refund 2021";
    private static final Duration GRACE = Duration.ofDays(3);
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

    @Test
    void a_wallet_never_gets_more_than_was_recorded_or_received() {
        for (int seed = 0; seed < CASES; seed++) {
            var payer = new Payer(new Random(seed), seed % 2 == 0 ? "DEP-" : "202");

            payer.live(true);

            assertThat(payer.wallet * payer.sign)
                    .as("seed %d: %s", seed, payer.story)
                    .isLessThanOrEqualTo(Math.max(payer.due, payer.received));
            assertThat(payer.bank)
                    .as("seed %d: %s", seed, payer.story)
                    .isEqualTo((payer.received + payer.ofStranger) * payer.sign);
        }
    }

    @Test
    void without_an_operator_only_the_difference_stays_in_suspense() {
        for (int seed = 0; seed < CASES; seed++) {
            var payer = new Payer(new Random(seed), "DEP-");

            payer.live(false);

            assertThat(payer.transfers.values())
                    .as("seed %d: %s", seed, payer.story)
                    .allMatch(transfer -> transfer.matchId() != null);
            assertThat(payer.lines.values().stream()
                            .mapToLong(StatementLine::suspended)
                            .sum())
                    .as("seed %d: %s", seed, payer.story)
                    .isEqualTo((payer.received - payer.due) * payer.sign);
        }
    }

    /** One wallet with what the database would have of it. Withdrawals have the sign -1. */
    private static final class Payer {
        final int sign;
        final Map<UUID, StatementLine> lines = new LinkedHashMap<>();
        final Map<UUID, ExpectedTransfer> transfers = new LinkedHashMap<>();
        final List<String> story = new ArrayList<>();
        long due;
        long received;
        long ofStranger;
        long wallet;
        long bank;

        private final Random random;
        private final List<Runnable> steps = new ArrayList<>();
        private final Set<UUID> posted = new HashSet<>();
        private final Map<UUID, Long> toWallet = new HashMap<>();
        private final Map<UUID, Long> toFees = new HashMap<>();
        private Instant now = Instant.EPOCH;

        Payer(Random random, String prefix) {
            this.random = random;
            this.sign = random.nextInt(4) == 0 ? -1 : 1;
            boolean combined = random.nextInt(3) == 0;
            shopRecords(prefix + 1, 100);
            if (combined) {
                shopRecords(prefix + 2, 70);
            }
            String text = "Top-up " + prefix + 1 + (combined ? ", " + prefix + 2 : "");
            long rest = due + new int[] {0, 0, -5, 5}[random.nextInt(4)];
            for (int parts = random.nextInt(3); parts > 0; parts--) {
                long part = 22 + random.nextInt(3) * 4L;
                bankReports(text, part);
                rest -= part;
            }
            bankReports(text, rest);
            if (Words.isBare(prefix)) {
                ofStranger = 400;
                bankReports(STRANGERS, ofStranger);
                received -= ofStranger;
            }
        }

        void live(boolean withOperator) {
            for (int i = 0; i < 4; i++) {
                steps.add(this::passGrace);
                steps.add(withOperator ? this::assign : () -> {});
            }
            Collections.shuffle(steps, random);
            for (Runnable step : steps) {
                step.run();
                // Matching lags behind now and then.
                if (random.nextInt(4) > 0) {
                    match();
                }
            }
            match();
            passGrace();
            for (int i = 0; withOperator && i < 6; i++) {
                assign();
            }
        }

        private void shopRecords(String number, long amount) {
            due += amount;
            steps.add(() -> {
                if (toWallet.values().stream().noneMatch(assigned -> Long.signum(assigned) == sign)) {
                    story.add(number);
                    wallet += amount * sign;
                    var transfer = new ExpectedTransfer(
                            new UUID(1, transfers.size()),
                            sign > 0 ? Transfer.Kind.DEPOSIT : Transfer.Kind.WITHDRAWAL,
                            Account.external("EUR"),
                            null,
                            "m",
                            "EUR",
                            amount * sign,
                            number,
                            DAY,
                            now,
                            null,
                            null);
                    transfers.put(transfer.id(), transfer);
                }
            });
        }

        private void bankReports(String text, long amount) {
            received += amount;
            steps.add(() -> {
                story.add("line " + amount);
                var line = new StatementLine(
                        new UUID(2, lines.size()),
                        "main",
                        DAY,
                        amount * sign,
                        0,
                        Line.Kind.OTHER,
                        null,
                        null,
                        null,
                        text,
                        "",
                        Status.NEW,
                        null,
                        0,
                        now);
                lines.put(line.id(), line);
            });
        }

        private void passGrace() {
            story.add("grace");
            now = now.plus(GRACE);
            match();
        }

        /** In batches of one, so that the parts of a payment meet only as candidates. */
        private void match() {
            for (UUID id : List.copyOf(lines.keySet())) {
                StatementLine line = Objects.requireNonNull(lines.get(id));
                if (line.status() != Status.MATCHED && line.status() != Status.RESOLVED) {
                    var candidates = new Matching.Candidates(
                            List.copyOf(transfers.values()),
                            List.copyOf(lines.values()),
                            new PaymentFacts(List.of()),
                            List.of(BANK));
                    save(Matching.decide(BANK, List.of(line), candidates, now, GRACE));
                }
            }
        }

        private void save(MatchDecision decision) {
            decision.lines().forEach(change -> lines.put(change.line().id(), change.line()));
            decision.expected()
                    .forEach(change -> transfers.put(change.transfer().id(), change.transfer()));
            for (Transfer transfer : decision.transfers()) {
                assertThat(posted.add(transfer.id())).as("a new id: %s", story).isTrue();
                bank += transfer.debitAccount().equals(BANK.account()) ? transfer.amount() : -transfer.amount();
            }
        }

        private void assign() {
            List<StatementLine> suspended = lines.values().stream()
                    .filter(line -> line.status() == Status.SUSPENDED)
                    .toList();
            if (suspended.isEmpty()) {
                return;
            }
            StatementLine line = suspended.get(random.nextInt(suspended.size()));
            boolean toPayer = random.nextInt(3) > 0 && !line.text().equals(STRANGERS);
            if (toPayer
                    && new Assignment(
                                    new AssignedLine(line.id(), line.text()),
                                    line.suspended(),
                                    part(line),
                                    Assignment.Origin.BANK,
                                    "main")
                            .objection(new Assignment.Facts(unconfirmed(line), Set.of(), false))
                            .isPresent()) {
                return;
            }
            story.add(line.suspended() + (toPayer ? " to the wallet" : " to fees"));
            (toPayer ? toWallet : toFees).put(line.id(), line.suspended());
            wallet += toPayer ? line.suspended() : 0;
            lines.put(line.id(), line.with(Status.RESOLVED, line.matchId(), 0));
        }

        private static Assignment.Part part(StatementLine line) {
            return line.matchId() == null
                    ? Assignment.Part.WHOLE
                    : line.hasExcess() ? Assignment.Part.EXCESS : Assignment.Part.SHORTFALL;
        }

        private List<Unconfirmed> unconfirmed(StatementLine except) {
            var found = new ArrayList<Unconfirmed>();
            for (ExpectedTransfer transfer : transfers.values()) {
                String number = Objects.requireNonNull(transfer.reference());
                if (transfer.matchId() == null) {
                    found.add(new Unconfirmed(transfer.id(), State.UNMATCHED, number, transfer.amount()));
                }
                for (StatementLine line : lines.values()) {
                    long difference = toFees.getOrDefault(line.id(), line.suspended());
                    if (!line.equals(except)
                            && line.matchId() != null
                            && line.matchId().equals(transfer.matchId())
                            && difference * sign < 0) {
                        found.add(new Unconfirmed(
                                transfer.id(),
                                line.suspended() == 0 ? State.WRITTEN_OFF : State.IN_SUSPENSE,
                                number,
                                -difference));
                    }
                }
            }
            return found;
        }
    }
}
