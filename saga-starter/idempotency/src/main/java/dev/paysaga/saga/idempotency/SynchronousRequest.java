package dev.paysaga.saga.idempotency;

import dev.paysaga.saga.web.BufferedRequest;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import java.nio.charset.Charset;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;
import org.springframework.http.HttpEntity;
import org.springframework.web.context.request.async.DeferredResult;
import org.springframework.web.context.request.async.WebAsyncTask;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.annotation.ResponseBodyEmitter;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

/**
 * A request that must be handled on its own thread, as its transaction is bound to this thread. A handler that starts
 * asynchronous processing fails.
 */
final class SynchronousRequest extends BufferedRequest {

    private static final List<Class<?>> ASYNCHRONOUS_RESULTS = List.of(
            Callable.class,
            CompletionStage.class,
            DeferredResult.class,
            WebAsyncTask.class,
            ResponseBodyEmitter.class,
            StreamingResponseBody.class);

    private final boolean standalone;

    SynchronousRequest(HttpServletRequest request, byte[] body, boolean standalone) {
        super(request, body);
        this.standalone = standalone;
    }

    /** Spring MVC starts asynchronous processing only after the method has run, so each retry would begin its work again. */
    static void requireSynchronous(Object handler) {
        if (handler instanceof HandlerMethod method) {
            Class<?> returned = method.getMethod().getReturnType();
            Class<?> result = HttpEntity.class.isAssignableFrom(returned)
                    ? ResolvableType.forMethodParameter(method.getReturnType())
                            .getGeneric()
                            .toClass()
                    : returned;
            if (ASYNCHRONOUS_RESULTS.stream().anyMatch(type -> type.isAssignableFrom(result))
                    || ReactiveAdapterRegistry.getSharedInstance().getAdapter(result) != null) {
                throw notAsync();
            }
        }
    }

    @Override
    protected Charset charset() {
        return standalone && getCharacterEncoding() != null ? Charset.forName(getCharacterEncoding()) : super.charset();
    }

    @Override
    public boolean isAsyncSupported() {
        return false;
    }

    @Override
    public AsyncContext startAsync() {
        throw notAsync();
    }

    @Override
    public AsyncContext startAsync(ServletRequest request, ServletResponse response) {
        throw notAsync();
    }

    private static IllegalStateException notAsync() {
        return new IllegalStateException("A POST with an Idempotency-Key cannot be handled asynchronously:"
                + " the key protects only the request's own thread. List the route in saga.idempotency.excluded-paths");
    }
}
