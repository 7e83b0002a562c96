package dev.paysaga.saga.idempotency;

import dev.paysaga.saga.web.BufferedRequest;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import java.nio.charset.Charset;

/**
 * A request that must be handled on its own thread, as its transaction is bound to this thread. A handler that starts
 * asynchronous processing fails.
 */
final class SynchronousRequest extends BufferedRequest {

    private final boolean standalone;

    SynchronousRequest(HttpServletRequest request, byte[] body, boolean standalone) {
        super(request, body);
        this.standalone = standalone;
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
                + " the key protects only the request's own thread");
    }
}
