package dev.paysaga.saga.idempotency;

import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

/** Decides whose key a request carries. Declare a bean of this type to scope keys by tenant or by API key, for example. */
@FunctionalInterface
public interface KeyOwner {
    /**
     * A stable name for the caller. Callers with the same name share their keys and stored responses.
     *
     * <p>The name after the application's interceptors counts. This method is also called before them, so it must change nothing.
     *
     * @return null if the caller is unknown
     * @throws dev.paysaga.saga.web.Problem to refuse the request
     */
    @Nullable
    String of(HttpServletRequest request);
}
