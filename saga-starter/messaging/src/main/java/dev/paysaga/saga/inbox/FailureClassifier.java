package dev.paysaga.saga.inbox;

import dev.paysaga.saga.ImpossibleTransition;
import dev.paysaga.wire.RegistryUnavailable;
import dev.paysaga.wire.SchemaRefused;
import java.io.IOException;
import java.sql.SQLException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.KafkaException;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.transaction.TransactionException;

/**
 * Tells failures that are caused by an event, which is then parked, from those of the database, Kafka or the schema registry,
 * after which the events are processed again.
 *
 * <p>An event is parked only if its content is certainly the cause. A database that is away, read-only, full or not migrated
 * refuses all events; parking them would open thousands of work orders for one cause.
 */
public final class FailureClassifier {

    /** SQLSTATE classes: 22 data exception, 23 integrity constraint violation. The written values are the cause. */
    private static final String DATA_EXCEPTION = "22";

    private static final String INTEGRITY_VIOLATION = "23";

    private static final int LONGEST_REASON = 1_000;

    private FailureClassifier() {}

    /** Whether the event is the cause. If not, processing it again later can succeed. */
    public static boolean isCausedByEvent(Throwable failure) {
        boolean infrastructure = false;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof HandlerInvoker.HandlerFailed
                    || cause instanceof DataIntegrityViolationException
                    || isAboutContent(cause)) {
                return true;
            }
            infrastructure |= isOfInfrastructure(cause);
        }
        return !infrastructure;
    }

    /** Whether a concurrent transaction seems to have won, which is no error. */
    public static boolean isConflict(Throwable failure) {
        return FailureKind.byDefault(failure).isConflict();
    }

    private static boolean isAboutContent(Throwable failure) {
        return failure instanceof SQLException e
                && e.getSQLState() != null
                && (e.getSQLState().startsWith(DATA_EXCEPTION)
                        || e.getSQLState().startsWith(INTEGRITY_VIOLATION));
    }

    private static boolean isOfInfrastructure(Throwable failure) {
        return failure instanceof DataAccessException
                || failure instanceof SQLException
                || failure instanceof TransactionException
                || failure instanceof RegistryUnavailable
                || failure instanceof SchemaRefused
                || failure instanceof DatabaseBehind
                || failure instanceof KafkaException
                || failure instanceof IOException
                || failure instanceof TimeoutException
                || failure instanceof InterruptedException;
    }

    /** The messages of a failure and of its causes, which are often missing in the first one. */
    public static String withCause(Throwable failure) {
        var text = new StringBuilder(String.valueOf(failure.getMessage()));
        for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
            String message = cause.getMessage();
            if (message != null && text.indexOf(message) < 0) {
                text.append(": ").append(message);
            }
        }
        return shorten(text.toString());
    }

    /** Type and message of a failure, as the reason of a parked event. */
    public static String reason(Throwable failure) {
        String text = failure instanceof ImpossibleTransition
                        || failure instanceof HandlerInvoker.HandlerFailed
                        || failure instanceof HandlerRetries.EventStalled
                ? String.valueOf(failure.getMessage())
                : failure.getClass().getSimpleName() + ": " + failure.getMessage();
        return shorten(text);
    }

    private static String shorten(String text) {
        return text.length() <= LONGEST_REASON ? text : text.substring(0, LONGEST_REASON) + "…";
    }
}
