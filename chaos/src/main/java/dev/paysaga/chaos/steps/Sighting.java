package dev.paysaga.chaos.steps;

import dev.paysaga.chaos.verdict.StepTable.Point;
import java.util.List;

/**
 * What the database and the broker showed of a step while its service was dead.
 *
 * @param waited whether its transaction was waiting to commit when the service was killed
 * @param events how many it has written
 * @param inKafka how many of those the broker has
 * @param recorded whether the relay's position is past them; without events, whether the consumer's is past the handled one
 */
record Sighting(boolean waited, boolean committed, int events, int inKafka, boolean recorded) {

    static final Sighting NONE = new Sighting(false, false, 0, 0, false);

    boolean isAt(Point point) {
        return switch (point) {
            case BEFORE_COMMIT -> waited && !committed;
            case BEFORE_KAFKA -> committed && events > 0 && inKafka == 0;
            case BEFORE_RECORD -> committed && inKafka == events && !recorded;
        };
    }

    /** A point is absent only if the step was seen to commit, and never with events. */
    static boolean exists(Point point, Step.Kind kind, List<Sighting> ofStep) {
        boolean silent =
                ofStep.stream().anyMatch(Sighting::committed) && ofStep.stream().allMatch(seen -> seen.events() == 0);
        return !silent || point == Point.BEFORE_COMMIT || (point == Point.BEFORE_RECORD && kind == Step.Kind.EVENT);
    }
}
