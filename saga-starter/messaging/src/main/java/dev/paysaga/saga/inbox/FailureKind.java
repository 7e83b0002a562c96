package dev.paysaga.saga.inbox;

import java.io.CharConversionException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.ObjectStreamException;
import java.net.MalformedURLException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.NoSuchFileException;
import java.sql.SQLException;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.ZipException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SerializationException;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.NonTransientDataAccessException;
import org.springframework.dao.NonTransientDataAccessResourceException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.transaction.TransactionUsageException;
import org.springframework.transaction.UnexpectedRollbackException;

/** How a failure of an {@link EventHandler} method is retried. */
enum FailureKind {
    /** Without limit. */
    TEMPORARY,
    /** At once and without limit: PostgreSQL has reported a deadlock or a serialization failure. */
    RACE,
    /** Like a race, until a {@link ConflictProbe} shows that no concurrent change has caused this optimistic locking failure. */
    CONFLICT,
    /** A few times, and then the event is parked. */
    UNEXPECTED,
    /** Never: the event is parked. */
    FINAL;

    /**
     * SQLSTATE (PostgreSQL's appendix A) of what affects all events: the connection, a read-only or timed-out transaction, a pooler's
     * prepared statements, the login, a missing migration or privilege, resources, locks, operators, and faults of the server.
     */
    private static final Pattern OUTAGE = Pattern.compile(
            "null|25006|25P0[34]|26000|42P05|42P01|42703|42883|42501|(08|28|3D|3F|40|53|55|57|58|72|F0|XX)...");

    private static final Pattern RACES = Pattern.compile("40001|40P01");

    /** By name, as JPA is optional. */
    private static final Set<String> OPTIMISTIC = Set.of(
            OptimisticLockingFailureException.class.getName(),
            "jakarta.persistence.OptimisticLockException",
            "org.hibernate.StaleStateException");

    /** Subclasses of {@link IOException} that report malformed or missing input. The first is that of Jackson 2. */
    private static final Set<String> BAD_INPUT = Set.of(
            "com.fasterxml.jackson.core.JsonProcessingException",
            CharacterCodingException.class.getName(),
            CharConversionException.class.getName(),
            FileNotFoundException.class.getName(),
            MalformedURLException.class.getName(),
            NoSuchFileException.class.getName(),
            ObjectStreamException.class.getName(),
            ZipException.class.getName());

    /** Mistakes among the exceptions of transaction managers and of Kafka's clients. */
    private static final Set<String> MISUSE = Set.of(
            TransactionUsageException.class.getName(),
            InvalidTopicException.class.getName(),
            RecordTooLargeException.class.getName(),
            SerializationException.class.getName());

    /** The outermost exception that the application has declared decides, by its nearest declared class. */
    static FailureKind of(Throwable failure, HandlerProperties declared) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            for (Class<?> type = cause.getClass(); type != null; type = type.getSuperclass()) {
                if (declared.temporaryExceptions().contains(type)) {
                    return TEMPORARY;
                }
                if (declared.finalExceptions().contains(type)) {
                    return FINAL;
                }
            }
        }
        return byDefault(failure);
    }

    static FailureKind byDefault(Throwable failure) {
        Throwable root = NestedExceptionUtils.getMostSpecificCause(failure);
        if (root instanceof SQLException sql) {
            String state = String.valueOf(sql.getSQLState());
            if (RACES.matcher(state).matches()) {
                return RACE;
            }
            return OUTAGE.matcher(state).matches() ? TEMPORARY : UNEXPECTED;
        }
        if (root instanceof ConflictProbe.Passed) {
            return RACE;
        }

        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (isAmong(cause, OPTIMISTIC)) {
                return CONFLICT;
            }
        }
        return isAmong(root, MISUSE) || isCausedByEvent(failure, root) ? UNEXPECTED : TEMPORARY;
    }

    boolean isConflict() {
        return this == RACE || this == CONFLICT;
    }

    /** A method's queries are about one event, so a missing row, for example, is no outage. */
    private static boolean isCausedByEvent(Throwable failure, Throwable root) {
        boolean badInput = false;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof NonTransientDataAccessException
                    && !(cause instanceof NonTransientDataAccessResourceException)
                    && !(root instanceof IOException)) {
                return true;
            }
            if (cause instanceof IOException) {
                // The innermost one decides: a parser also wraps the failure of its connection.
                badInput = isAmong(cause, BAD_INPUT);
            }
        }
        return badInput || failure instanceof UnexpectedRollbackException || FailureClassifier.isCausedByEvent(failure);
    }

    private static boolean isAmong(Throwable failure, Set<String> classes) {
        for (Class<?> type = failure.getClass(); type != null; type = type.getSuperclass()) {
            if (classes.contains(type.getName())) {
                return true;
            }
        }
        return false;
    }
}
