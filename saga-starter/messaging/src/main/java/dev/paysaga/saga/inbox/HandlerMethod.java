package dev.paysaga.saga.inbox;

import dev.paysaga.saga.outbox.JsonFormat;
import dev.paysaga.wire.EventCatalog;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.util.Assert;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/** A method with {@link EventHandler}, and the name and class of its bean. */
record HandlerMethod(String bean, Class<?> beanClass, Method method, String topic) {
    /** Conditions search all beans several times. */
    private static final Map<Class<?>, Map<Method, EventHandler>> ANNOTATED = new ConcurrentReferenceHashMap<>();

    private static final TransactionAttributeSource TRANSACTIONS = new AnnotationTransactionAttributeSource(false);

    private static final Set<Integer> JOINING = Set.of(
            TransactionDefinition.PROPAGATION_REQUIRED,
            TransactionDefinition.PROPAGATION_MANDATORY,
            TransactionDefinition.PROPAGATION_SUPPORTS);

    /** Creates no bean. For one that does not exist yet, it searches the declared type. */
    static List<HandlerMethod> findAll(ConfigurableListableBeanFactory beans, Environment environment) {
        var found = new ArrayList<HandlerMethod>();
        for (String name : beans.getBeanNamesForType(Object.class, true, false)) {
            Class<?> type = beans.containsSingleton(name)
                    ? AutoProxyUtils.determineTargetClass(beans, name)
                    : beans.getType(name, false);
            if (type != null && !ScopedProxyUtils.isScopedTarget(name)) {
                ANNOTATED
                        .computeIfAbsent(type, HandlerMethod::annotated)
                        .forEach((method, handler) -> found.add(new HandlerMethod(
                                name,
                                type,
                                method,
                                environment.resolvePlaceholders(handler.topic()).strip())));
            }
        }
        return found;
    }

    private static Map<Method, EventHandler> annotated(Class<?> type) {
        try {
            return MethodIntrospector.selectMethods(type, (MethodIntrospector.MetadataLookup<EventHandler>)
                    method -> AnnotatedElementUtils.findMergedAnnotation(method, EventHandler.class));
        } catch (IllegalStateException | LinkageError e) {
            // A library's bean whose signatures name optional classes. Spring skips those for @EventListener, too.
            return Map.of();
        }
    }

    void validate(EventCatalog catalog) {
        Class<?>[] parameters = method.getParameterTypes();
        require(
                parameters.length == 1 || parameters.length == 2 && parameters[1] == ReceivedEvent.class,
                "must take the event and, optionally, a ReceivedEvent");
        require(
                !isJson() || eventClass().isRecord() && eventClass() != ReceivedEvent.class,
                "must take a Java record or a generated Avro class");
        List<String> unreadable = isJson() ? JsonFormat.unreadableParts(eventType()) : List.of();
        if (!unreadable.isEmpty()) {
            // Not an error: the application works while those fields are null or empty.
            LoggerFactory.getLogger(HandlerMethod.class)
                    .warn(
                            "{}.{} takes an event that is parked if one of these fields has a value: {}",
                            method.getDeclaringClass().getSimpleName(),
                            method.getName(),
                            String.join("; ", unreadable));
        }
        require(method.getReturnType() == void.class, "must return void; publish events with EventPublisher");
        require(
                (method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL)) == 0,
                "must not be private, static or final");
        require(topic.matches("[a-zA-Z0-9._-]{1,249}"), "must name one valid Kafka topic, not " + topic);
        require(
                isJson()
                        || catalog.schemasOf(topic).stream()
                                .anyMatch(schema -> schema.getFullName().equals(type())),
                "takes an Avro event that the EventCatalog does not list for " + topic);
        TransactionAttribute transactional = transactional();
        require(
                (transactional == null
                                || JOINING.contains(transactional.getPropagationBehavior())
                                        && !StringUtils.hasText(transactional.getQualifier()))
                        && !AnnotatedElementUtils.hasAnnotation(method, Async.class)
                        && !AnnotatedElementUtils.hasAnnotation(method.getDeclaringClass(), Async.class),
                "must run in the inbox's transaction: remove @Async, or the propagation or manager of @Transactional");
    }

    private @Nullable TransactionAttribute transactional() {
        return TRANSACTIONS.getTransactionAttribute(method, method.getDeclaringClass());
    }

    /** As its {@code @Transactional} declares. */
    Isolation isolation() {
        int level = transactional() instanceof TransactionAttribute declared
                ? declared.getIsolationLevel()
                : Isolation.DEFAULT.value();
        return Stream.of(Isolation.values())
                .filter(one -> one.value() == level)
                .findFirst()
                .orElseThrow();
    }

    void require(boolean condition, String rule) {
        Assert.state(condition, () -> "@EventHandler " + this + " " + rule);
    }

    Class<?> eventClass() {
        return method.getParameterTypes()[0];
    }

    /** With its type arguments, as in {@code Envelope<Letter>}. */
    Type eventType() {
        return GenericTypeResolver.resolveType(method.getGenericParameterTypes()[0], beanClass);
    }

    boolean isJson() {
        return !SpecificRecord.class.isAssignableFrom(eventClass());
    }

    /** As {@link JsonEvent#typeOf}. */
    String type() {
        return isJson() ? JsonFormat.typeOf(eventClass()) : eventClass().getName();
    }

    void invoke(BeanFactory beans, ReceivedEvent event) {
        Object target = beans.getBean(bean);
        Method invocable = AopUtils.selectInvocableMethod(method, target.getClass());
        ReflectionUtils.makeAccessible(invocable);
        Object body = event.body() instanceof JsonEvent json ? Objects.requireNonNull(json.value()) : event.body();
        ReflectionUtils.invokeMethod(
                invocable, target, method.getParameterCount() == 1 ? new Object[] {body} : new Object[] {body, event});
    }

    @Override
    public String toString() {
        return method.getDeclaringClass().getSimpleName() + "." + method.getName();
    }
}
