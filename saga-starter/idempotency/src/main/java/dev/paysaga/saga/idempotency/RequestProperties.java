package dev.paysaga.saga.idempotency;

import dev.paysaga.saga.web.Addresses;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.http.server.PathContainer;
import org.springframework.util.Assert;
import org.springframework.util.unit.DataSize;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;

/**
 * Which requests the Idempotency-Key layer takes.
 *
 * @param paths Path patterns whose POST requests take a key. By default all with saga-idempotency, and those below /v1 with saga-starter.
 * @param required Whether a POST without a key gets 400. If false, it is handled without protection against duplicates. By default true if saga.idempotency.paths is set, and with saga-starter.
 * @param publicPaths With saga.standalone, path patterns on which callers without authentication share their keys and stored responses. Elsewhere their requests with a key get 400.
 * @param excludedPaths Path patterns within saga.idempotency.paths for which keys are ignored.
 * @param maxBody With saga.standalone, the largest body of a request with a key. Larger ones get 413.
 * @param transactions With application, a request runs its own transactions, as it does without a key. With request, they join one transaction that also stores the response. By default application with saga-idempotency, and request with saga-starter, which needs this setting with JPA or a transaction manager of your own.
 * @param otherDataSources With transactions=application, the names of the DataSource beans besides the primary one. A key does not protect writes to them.
 */
@ConfigurationProperties("saga.idempotency")
record RequestProperties(
        @Nullable List<String> paths,
        @Nullable Boolean required,
        @DefaultValue List<String> publicPaths,
        @DefaultValue List<String> excludedPaths,
        @DefaultValue("10MB") DataSize maxBody,
        @Nullable Transactions transactions,
        @DefaultValue List<String> otherDataSources) {

    enum Transactions {
        REQUEST,
        APPLICATION
    }

    RequestProperties {
        Assert.isTrue(
                !maxBody.isNegative() && maxBody.toGigabytes() < 1,
                "saga.idempotency.max-body must be at least 0 and below 1GB");
    }

    boolean leavesTransactionsAlone(boolean standalone) {
        return transactions == null ? standalone : transactions == Transactions.APPLICATION;
    }

    /** Without any setting, an existing application's clients can send a key to each route, and need not. */
    Predicate<HttpServletRequest> covered(boolean standalone) {
        boolean needsKey = required != null ? required : paths != null || !standalone;
        Predicate<HttpServletRequest> within = matching(paths != null ? paths : List.of(standalone ? "/**" : "/v1/**"))
                .and(matching(excludedPaths).negate());
        return request -> request.getMethod().equals("POST")
                && (needsKey || request.getHeader(IdempotencyKey.HEADER) != null)
                && within.test(request);
    }

    Predicate<HttpServletRequest> isPublic() {
        return matching(publicPaths);
    }

    private static Predicate<HttpServletRequest> matching(List<String> paths) {
        PathPatternParser parser = PathPatternParser.defaultInstance;
        List<PathPattern> patterns = paths.stream()
                .map(parser::initFullPathPattern)
                .map(parser::parse)
                .toList();
        return request -> patterns.stream()
                .anyMatch(pattern -> pattern.matches(Addresses.pathWithin(request))
                        || pattern.matches(PathContainer.parsePath(request.getRequestURI())));
    }
}
