package dev.paysaga.saga.idempotency;

import jakarta.servlet.http.HttpServletRequest;

/** Applies {@code saga.idempotency.explicit-saves}. It names no JPA type, because JPA is optional. */
interface ExplicitSaves {
    /** Call this in the request's new transaction. It holds until that ends. */
    void applyTo(HttpServletRequest request);
}
