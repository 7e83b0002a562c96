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
 * @param required Whether a POST without a key gets 400. If false, it is handled without protection against duplicates.
 * @param excludedPaths Path patterns within saga.idempotency.paths for which keys are ignored.
 * @param maxBody With saga.standalone, the largest body of a request with a key. Larger ones get 413.
 * @param transactions With application, a request runs its own transactions, as it does without a key. With request, the default, they join one transaction that also stores the response.
 * @param otherDataSources With transactions=application, the names of the DataSource beans besides the primary one. A key does not protect writes to them.
 */
@ConfigurationProperties("saga.idempotency")
record RequestProperties(
        @DefaultValue("true") boolean required,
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

    boolean leavesTransactionsAlone() {
        return transactions == Transactions.APPLICATION;
    }

    Predicate<HttpServletRequest> within(List<String> paths) {
        Predicate<HttpServletRequest> covered =
                matching(paths).and(matching(excludedPaths).negate());
        return request -> request.getMethod().equals("POST")
                && (required || request.getHeader(IdempotencyKey.HEADER) != null)
                && covered.test(request);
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
