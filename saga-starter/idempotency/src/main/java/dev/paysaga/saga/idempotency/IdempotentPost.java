package dev.paysaga.saga.idempotency;

import dev.paysaga.saga.idempotency.RequestReader.Content;
import dev.paysaga.saga.idempotency.RequestReader.Keyed;
import dev.paysaga.saga.web.InvalidRequest;
import dev.paysaga.saga.web.Problem;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.springframework.core.Ordered;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Gives a POST one effect, however often it is sent (draft-ietf-httpapi-idempotency-key-header-07).
 *
 * <p>This filter reads the request and buffers its response. The {@link KeyedExchange} claims the key after the interceptors.
 */
final class IdempotentPost extends OncePerRequestFilter implements Ordered {

    private final Predicate<HttpServletRequest> covered;
    private final RequestReader reader;
    private final KeyScopes scopes;
    private final boolean standalone;
    private final List<PostGroups<?, ?>> groups;
    private final KeyClaims claims;

    /** @param standalone whether the starter's error handling may be absent */
    IdempotentPost(
            Predicate<HttpServletRequest> covered,
            RequestReader reader,
            KeyScopes scopes,
            boolean standalone,
            List<PostGroups<?, ?>> groups,
            KeyClaims claims) {
        this.covered = covered;
        this.reader = reader;
        this.scopes = scopes;
        this.standalone = standalone;
        this.groups = groups;
        this.claims = claims;
    }

    /**
     * An application's own filters may wrap the response, which must be complete when it is stored. This is a plain bean, because a
     * {@code FilterRegistrationBean} would come before filter beans of the same order.
     */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return !covered.test(request);
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        Content content;
        try {
            content = reader.read(request);
        } catch (Problem refusal) {
            claims.problems().write(refusal, response);
            return;
        } catch (IOException e) { // the client disconnected, or the framing is broken
            claims.problems().write(new InvalidRequest("body", "could not be read to its end"), response);
            return;
        }
        if (content == null) {
            chain.doFilter(request, response);
            return;
        }
        Set<String> formerScopes = scopes.former(request);
        PostGroups<?, ?> group =
                groups.stream().filter(each -> each.covers(request)).findFirst().orElse(null);
        new KeyedExchange(
                        claims,
                        intercepted -> identify(intercepted, content, formerScopes),
                        group,
                        new SynchronousRequest(request, content.body(), standalone),
                        new BufferedResponse(response, standalone))
                .passTo(chain);
    }

    private Keyed identify(HttpServletRequest request, Content content, Set<String> formerScopes) {
        String scope = scopes.of(request);
        return new Keyed(
                new IdempotencyKey(scope, content.key()),
                content.fingerprint(),
                reader.grants(),
                formerScopes.stream().filter(former -> !former.equals(scope)).toList());
    }
}
