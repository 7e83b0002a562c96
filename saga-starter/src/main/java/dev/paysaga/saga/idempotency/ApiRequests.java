package dev.paysaga.saga.idempotency;

import dev.paysaga.saga.web.Caller;
import dev.paysaga.saga.web.Problem;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.HttpStatus;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** Reads requests under the starter's HTTP rules: strict JSON of limited size, from a caller with a bearer token. */
final class ApiRequests implements RequestReader {
    private final HandlerAuthorization authorization;
    private final NumberFormCheck numbers;

    ApiRequests(
            ObjectProvider<RequestMappingHandlerMapping> mappings,
            ObjectProvider<RequestMappingHandlerAdapter> adapter) {
        this.authorization = new HandlerAuthorization(mappings);
        this.numbers = new NumberFormCheck(adapter);
    }

    @Override
    public KeyOwner defaultOwner() {
        return request -> ownerOfToken();
    }

    /** None: a merchant may retry with another token, which {@link HandlerAuthorization} has checked. */
    @Override
    public List<String> grants() {
        return List.of();
    }

    @Override
    public @Nullable Content read(HttpServletRequest request) throws IOException {
        Optional<HandlerMethod> handler = authorization.check(request);
        if (handler.isEmpty()) {
            return null;
        }
        String key = RequestReader.key(request);
        byte[] body = request.getInputStream().readAllBytes();
        numbers.check(handler.get(), request, body);
        return new Content(key, body, Fingerprint.of(request.getMethod(), request.getRequestURI(), body));
    }

    private static String ownerOfToken() {
        return Caller.current()
                .map(Caller::owner)
                .orElseThrow(() -> Problem.of(
                        HttpStatus.UNAUTHORIZED,
                        "unauthorized",
                        "An Idempotency-Key belongs to an owner, so this request needs a token."));
    }
}
