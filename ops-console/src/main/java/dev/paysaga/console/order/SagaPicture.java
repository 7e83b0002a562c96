package dev.paysaga.console.order;

import dev.paysaga.console.client.Reply;
import dev.paysaga.console.order.domain.SagaHistory;
import dev.paysaga.console.order.domain.SagaStep;
import dev.paysaga.console.order.domain.SagaStep.Arrow;
import dev.paysaga.console.order.domain.SagaStep.Delivery;
import dev.paysaga.console.order.domain.SagaStep.Lane;
import dev.paysaga.console.page.Text;
import dev.paysaga.reconciliation.Standing;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The layout of an order's sequence diagram, for {@code part/saga.jte}. Horizontal positions are percentages and vertical ones pixels,
 * so the picture fits any width without scaling its text.
 */
public record SagaPicture(List<Row> rows, Set<String> unavailable, int height) {

    private static final int HEADER = 46;
    private static final int FIRST_ARROW = 26;
    private static final int BETWEEN_ARROWS = 13;
    private static final int NOTE = 16;
    private static final int MARGIN = 11;
    private static final int LANE_PERCENT = 100 / Lane.values().length;

    /**
     * @param top where the row begins
     * @param y of its first arrow
     * @param lastY of its last arrow
     * @param offset the time since the first step
     */
    public record Row(SagaStep step, int top, int y, int lastY, int height, String offset, List<Line> lines) {

        public boolean isAwaited() {
            return step.at() == null;
        }

        public String style() {
            return lower(step.kind()) + (isAwaited() ? " awaited" : "") + (step.repetitions() > 0 ? " repeated" : "");
        }

        /** Next to the sender, on the side of its first arrow. */
        public String labelX() {
            int from = step.from().ordinal();
            boolean right = step.arrows().isEmpty()
                    ? step.from() != Lane.NOTIFICATION
                    : step.arrows().getFirst().to().ordinal() > from;
            return (right ? from + 1 : from) * LANE_PERCENT + "%";
        }
    }

    /** @param direction 1 for an arrow to the right, -1 for one to the left */
    public record Line(Arrow arrow, int y, int direction) {

        public String style() {
            return lower(arrow.delivery());
        }

        /** Shown behind the arrowhead. */
        public String text() {
            if (arrow.delivery() == Delivery.PARKED) {
                return "parked";
            }
            return arrow.after() == null ? "" : duration(arrow.after());
        }
    }

    static SagaPicture of(
            OrderStatement statement,
            @Nullable Standing standing,
            Map<UUID, Integer> redeliveries,
            Set<SagaHistory.Parked> parked) {
        Set<String> unavailable =
                statement.missing().stream().map(Reply::service).collect(Collectors.toUnmodifiableSet());
        List<SagaHistory.Call> calls =
                statement.calls().stream().flatMap(SagaPicture::sent).toList();
        var history = new SagaHistory(statement.events(), calls, redeliveries, parked, unavailable, standing);
        return of(history.steps(Instant.now()), unavailable);
    }

    static SagaPicture of(List<SagaStep> steps, Set<String> unavailable) {
        var rows = new ArrayList<Row>();
        int top = HEADER;
        for (SagaStep step : steps) {
            int y = top + FIRST_ARROW;
            List<Line> lines = Stream.concat(lines(step, y, -1).stream(), lines(step, y, 1).stream())
                    .toList();
            int lastY = lines.stream().mapToInt(Line::y).max().orElse(y);
            int height = lastY - top + (step.note().isEmpty() ? 0 : NOTE) + MARGIN;
            Instant began = steps.getFirst().at();
            String offset =
                    step.at() == null || began == null ? "next" : "+" + duration(Duration.between(began, step.at()));
            rows.add(new Row(step, top, y, lastY, height, offset, lines));
            top += height;
        }
        return new SagaPicture(List.copyOf(rows), unavailable, top + MARGIN);
    }

    /** The arrows to one side. The shortest is on top, so that no arrow crosses the text of another. */
    private static List<Line> lines(SagaStep step, int y, int direction) {
        var lines = new ArrayList<Line>();
        step.arrows().stream()
                .filter(arrow -> Integer.signum(arrow.to().compareTo(step.from())) == direction)
                .sorted(Comparator.comparing(arrow -> arrow.to().ordinal() * direction))
                .forEachOrdered(arrow -> lines.add(new Line(arrow, y + lines.size() * BETWEEN_ARROWS, direction)));
        return lines;
    }

    private static Stream<SagaHistory.Call> sent(CardPaymentItem.Call call) {
        String label = switch (call.kind()) {
            case "START" -> "Create checkout";
            case "CLOSE" -> "Close checkout";
            default -> Text.words(call.kind());
        };
        return Optional.ofNullable(call.firstSentAt()).stream()
                .map(at -> new SagaHistory.Call(
                        label, at, call.sends(), call.state().equals("UNKNOWN") && call.open(), call.lastStatus()));
    }

    /** The center of a lane. */
    public static String x(Lane lane) {
        return (lane.ordinal() * LANE_PERCENT + LANE_PERCENT / 2) + "%";
    }

    /** The left edge of a lane's heading. */
    public static String left(Lane lane) {
        return (lane.ordinal() * LANE_PERCENT) + ".5%";
    }

    /** The style class of a lane. */
    public String style(Lane lane) {
        if (unavailable.contains(lane.service())) {
            return "down";
        }
        return lane == Lane.PROVIDER ? "external" : "";
    }

    /** Whether the legend must explain this kind of arrow. */
    public boolean has(Delivery delivery) {
        return rows.stream()
                .flatMap(row -> row.step().arrows().stream())
                .anyMatch(arrow -> arrow.delivery() == delivery);
    }

    private static String lower(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static String duration(Duration time) {
        if (time.toSeconds() < 1) {
            return Math.max(0, time.toMillis()) + " ms";
        }
        if (time.toMinutes() < 2) {
            return Text.seconds(time.toMillis() / 1000.0);
        }
        if (time.toHours() < 1) {
            return time.toMinutes() + " min " + time.toSecondsPart() + " s";
        }
        return time.toDays() < 2 ? time.toHours() + " h " + time.toMinutesPart() + " min" : time.toDays() + " d";
    }
}
