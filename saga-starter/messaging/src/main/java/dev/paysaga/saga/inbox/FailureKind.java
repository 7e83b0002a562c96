package dev.paysaga.saga.inbox;

import java.io.CharConversionException;
import java.io.IOException;
import java.io.ObjectStreamException;
import java.net.MalformedURLException;
import java.nio.charset.CharacterCodingException;
import java.sql.SQLException;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.ZipException;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.NonTransientDataAccessException;
import org.springframework.dao.NonTransientDataAccessResourceException;
import org.springframework.transaction.UnexpectedRollbackException;

/** How a failure of an {@link EventHandler} method is retried. */
enum FailureKind {
    /** Without limit. */
    TEMPORARY,
    /** A few times, and then the event is parked. */
    UNEXPECTED,
    /** Never: the event is parked. */
    FINAL;

    /** SQLSTATE: cardinality violation, failed transaction, value too large for an index, and errors raised by PL/pgSQL. */
    private static final Pattern CAUSED_BY_EVENT = Pattern.compile("21...|25P02|54...|P0...");

    /** Subclasses of {@link IOException} that report malformed input. The first is that of Jackson 2. */
    private static final Set<String> PARSE_ERRORS = Set.of(
            "com.fasterxml.jackson.core.JsonProcessingException",
            CharacterCodingException.class.getName(),
            CharConversionException.class.getName(),
            MalformedURLException.class.getName(),
            ObjectStreamException.class.getName(),
            ZipException.class.getName());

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
        return isCausedByEvent(failure) ? UNEXPECTED : TEMPORARY;
    }

    /** A method's queries are about one event, so a missing row, for example, is no outage. */
    private static boolean isCausedByEvent(Throwable failure) {
        Throwable root = NestedExceptionUtils.getMostSpecificCause(failure);
        if (root instanceof SQLException sql) {
            return CAUSED_BY_EVENT.matcher(String.valueOf(sql.getSQLState())).matches()
                    || FailureClassifier.isCausedByEvent(failure);
        }
        boolean parseError = false;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof NonTransientDataAccessException
                    && !(cause instanceof NonTransientDataAccessResourceException)
                    && !(root instanceof IOException)) {
                return true;
            }
            if (cause instanceof IOException) {
                // The innermost one decides: a parser also wraps the failure of its connection.
                parseError = isParseError(cause);
            }
        }
        return parseError
                || failure instanceof UnexpectedRollbackException
                || FailureClassifier.isCausedByEvent(failure);
    }

    private static boolean isParseError(Throwable failure) {
        for (Class<?> type = failure.getClass(); type != null; type = type.getSuperclass()) {
            if (PARSE_ERRORS.contains(type.getName())) {
                return true;
            }
        }
        return false;
    }
}
