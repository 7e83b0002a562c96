package dev.paysaga.saga.idempotency;

import jakarta.servlet.ServletRegistration;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.annotation.AnnotationAwareOrderComparator;
import org.springframework.util.ClassUtils;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.HandlerExecutionChain;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.support.RequestContextUtils;

/**
 * Appends a request's {@link KeyedExchange} to the interceptors of its handler. An interceptor of a {@code WebMvcConfigurer} could not
 * be sure to come last, and would miss the application's own handler mappings.
 */
final class LastInterceptor implements HandlerMapping, PriorityOrdered {
    private final Map<ApplicationContext, List<HandlerMapping>> mappings = new ConcurrentHashMap<>();

    /** False for a request to another servlet, which has no interceptors. MockMvc registers no servlet. */
    static boolean reaches(HttpServletRequest request) {
        ServletRegistration servlet = request.getServletContext()
                .getServletRegistration(request.getHttpServletMapping().getServletName());
        return servlet == null
                || DispatcherServlet.class.isAssignableFrom(ClassUtils.resolveClassName(servlet.getClassName(), null));
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public @Nullable HandlerExecutionChain getHandler(HttpServletRequest request) throws Exception {
        KeyedExchange exchange = KeyedExchange.waitingIn(request);
        if (exchange == null) {
            return null;
        }
        var context = Objects.requireNonNull(RequestContextUtils.findWebApplicationContext(request));
        for (HandlerMapping mapping : mappings.computeIfAbsent(context, LastInterceptor::others)) {
            HandlerExecutionChain chain = mapping.getHandler(request);
            if (chain != null) {
                chain.addInterceptor(exchange);
                return chain;
            }
        }
        return null;
    }

    /** As {@link DispatcherServlet} finds them. */
    private static List<HandlerMapping> others(ApplicationContext context) {
        return BeanFactoryUtils.beansOfTypeIncludingAncestors(context, HandlerMapping.class, true, false)
                .values()
                .stream()
                .filter(mapping -> !(mapping instanceof LastInterceptor))
                .sorted(AnnotationAwareOrderComparator.INSTANCE)
                .toList();
    }
}
