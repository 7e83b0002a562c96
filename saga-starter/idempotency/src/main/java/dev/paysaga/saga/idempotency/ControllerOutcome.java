package dev.paysaga.saga.idempotency;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.transaction.TransactionStatus;
import org.springframework.util.Assert;
import org.springframework.validation.DataBinder;
import org.springframework.validation.Errors;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.support.RequestContextUtils;

/**
 * Applies the outcome of a controller to the request's transaction.
 *
 * <p>It flushes JPA's changes while Spring MVC still handles the request. The commit comes later, in
 * {@link KeyedExchange}, where a violated constraint would bypass the application's exception handlers.
 */
final class ControllerOutcome implements HandlerInterceptor, HandlerExceptionResolver, Ordered {
    private static final String ATTRIBUTE = ControllerOutcome.class.getName();

    private static final String FORM_REFUSED = ATTRIBUTE + ".formRefused";

    /**
     * @param isSaved whether the controller has saved an entity explicitly
     * @param entityForms see {@link EntityForms}
     */
    private record Effect(
            TransactionStatus transaction,
            BufferedResponse response,
            Predicate<Object> isSaved,
            List<DataBinder> entityForms) {}

    static void register(
            HttpServletRequest request,
            TransactionStatus transaction,
            BufferedResponse response,
            Predicate<Object> isSaved) {
        request.setAttribute(ATTRIBUTE, new Effect(transaction, response, isSaved, new ArrayList<>()));
    }

    /** Whether the request runs in a {@link RequestTransaction}, whose commit saves every changed entity. */
    static boolean savesEveryChange(HttpServletRequest request) {
        return request.getAttribute(ATTRIBUTE) instanceof Effect;
    }

    static void watch(HttpServletRequest request, DataBinder entityForm) {
        if (request.getAttribute(ATTRIBUTE) instanceof Effect effect) {
            effect.entityForms().add(entityForm);
        }
    }

    static List<Object> boundEntities(HttpServletRequest request) {
        return request.getAttribute(ATTRIBUTE) instanceof Effect effect
                ? effect.entityForms().stream()
                        .map(form -> Objects.requireNonNull(form.getTarget()))
                        .toList()
                : List.of();
    }

    /** Whether the controller returned with binding errors, which Spring MVC usually sends with status 200 or 302. */
    static boolean refusedForm(HttpServletRequest request) {
        return request.getAttribute(FORM_REFUSED) != null;
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    /** Resolves nothing. Spring MVC leaves no trace of an exception whose handler renders a view or redirects. */
    @Override
    public @Nullable ModelAndView resolveException(
            HttpServletRequest request, HttpServletResponse response, @Nullable Object handler, Exception thrown) {
        if (request.getAttribute(ATTRIBUTE) instanceof Effect effect
                && !effect.transaction().isCompleted()) {
            effect.transaction().setRollbackOnly();
        }
        return null;
    }

    @Override
    public void postHandle(
            HttpServletRequest request, HttpServletResponse response, Object handler, @Nullable ModelAndView view) {
        if (showsErrors(request, view)) {
            request.setAttribute(FORM_REFUSED, true);
            return;
        }
        if (!(request.getAttribute(ATTRIBUTE) instanceof Effect effect)
                || effect.transaction().isCompleted()) {
            return;
        }
        try {
            if (refusesEntity(request, effect)) {
                request.setAttribute(FORM_REFUSED, true);
            } else if (!effect.transaction().isRollbackOnly()) {
                effect.transaction().flush();
            }
        } catch (RuntimeException e) {
            effect.response().reset();
            throw e;
        }
    }

    private static boolean showsErrors(HttpServletRequest request, @Nullable ModelAndView view) {
        return view != null
                && (hasErrors(view.getModel().values())
                        || hasErrors(
                                RequestContextUtils.getOutputFlashMap(request).values()));
    }

    /** @throws IllegalStateException if a commit could save refused input, and a rollback could lose accepted input */
    private static boolean refusesEntity(HttpServletRequest request, Effect effect) {
        boolean invalidEntity = effect.entityForms().stream()
                .anyMatch(form -> form.getBindingResult().hasErrors()
                        && !effect.isSaved().test(Objects.requireNonNull(form.getTarget())));
        Assert.state(
                !invalidEntity || effect.response().getStatus() >= 400,
                () -> request.getRequestURI() + " was rolled back: its form has errors and is bound to an entity, but"
                        + " the response does not report them. Show the form again, flash its BindingResult,"
                        + " respond with 4xx, or list the route in saga.idempotency.excluded-paths");
        return invalidEntity;
    }

    private static boolean hasErrors(Collection<?> attributes) {
        return attributes.stream().anyMatch(value -> value instanceof Errors errors && errors.hasErrors());
    }
}
