package dev.paysaga.saga.idempotency;

import dev.paysaga.saga.idempotency.Claim.Finished;
import dev.paysaga.saga.idempotency.Claim.Granted;
import dev.paysaga.saga.idempotency.Claim.InProgress;
import dev.paysaga.saga.idempotency.Claim.OtherRequest;
import dev.paysaga.saga.idempotency.Execution.Outcome;
import dev.paysaga.saga.idempotency.RequestReader.Keyed;
import dev.paysaga.saga.web.Problem;
import dev.paysaga.saga.web.ProblemWriter;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;

/** Claims a key in a commit of its own, and then begins the request's {@link Execution} or responds in its place. */
record KeyClaims(KeyConnections keys, Execution execution, ProblemWriter problems, KeyMetrics metrics) {

    private static final String REPLAYED = "Idempotency-Replayed";

    private static final Logger log = LoggerFactory.getLogger(KeyClaims.class);

    /** @return null if the key is not free. The response then reports what the key was found to be */
    @Nullable
    HeldKey claim(Keyed keyed, SynchronousRequest request, BufferedResponse response) throws IOException {
        Claim claim = keys.query(store -> store.claim(keyed));
        metrics.count(claim);
        switch (claim) {
            case Granted granted -> {
                return new HeldKey(request, response, keyed.key(), granted.token());
            }
            case Finished finished -> {
                HttpServletResponse direct = response.bypass();
                direct.setHeader(REPLAYED, "true");
                finished.response().writeTo(direct);
            }
            case InProgress other -> refuse(inProgress(), response);
            case OtherRequest other -> refuse(reused(), response);
        }
        return null;
    }

    void refuse(Problem problem, BufferedResponse response) throws IOException {
        problems.write(problem, response.bypass());
    }

    /** A claimed key whose request is running. */
    final class HeldKey {
        private final SynchronousRequest request;
        private final BufferedResponse response;
        private final IdempotencyKey key;
        private final UUID token;
        private final Execution.Attempt attempt;
        private @Nullable Outcome outcome;

        private HeldKey(SynchronousRequest request, BufferedResponse response, IdempotencyKey key, UUID token) {
            this.request = request;
            this.response = response;
            this.key = key;
            this.token = token;
            try {
                attempt = execution.begin(request, response, key, token);
            } catch (Throwable failure) {
                release();
                throw failure;
            }
        }

        /**
         * Stores the response or releases the key. Further calls only repeat the result.
         *
         * @param failed whether the request ended with an unhandled exception
         * @return whether a retry has taken over. The response then reports that, also in place of the exception
         */
        boolean end(boolean failed) throws IOException {
            if (outcome == null) {
                outcome = Outcome.NOT_STORED;
                try {
                    outcome = attempt.end(failed);
                } finally {
                    if (outcome == Outcome.NOT_STORED) {
                        release();
                    }
                }
                if (outcome == Outcome.FENCED) {
                    log.warn(
                            "{} {} took longer than its lease and was rolled back: the same request, sent again, has taken over",
                            request.getMethod(),
                            request.getRequestURI());
                    response.reset();
                    refuse(inProgress(), response);
                }
            }
            return outcome == Outcome.FENCED;
        }

        /** If this fails, the key is free again at the end of its lease. */
        private void release() {
            try {
                keys.update(store -> store.release(key, token));
            } catch (RuntimeException e) {
                log.warn(
                        "An Idempotency-Key could not be released and stays claimed until its lease ends: {}",
                        e.toString());
            }
        }
    }

    private static Problem inProgress() {
        return Problem.of(
                        HttpStatus.CONFLICT,
                        "request-in-progress",
                        "This request is still in progress. Retry shortly to get its response.")
                .withHeader(HttpHeaders.RETRY_AFTER, "1");
    }

    private static Problem reused() {
        return Problem.of(
                HttpStatus.UNPROCESSABLE_CONTENT,
                "idempotency-key-reused",
                "This Idempotency-Key belongs to another request. Nothing was changed. Use a new key for a new request.");
    }
}
