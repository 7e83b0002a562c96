package dev.paysaga.testkit;

import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.util.Assert;

/** What a stimulus and an outcome see of the {@link Applications}. Do not keep it or its beans: a crash replaces them. */
public final class RunningApplications {

    private final List<Class<?>> mains;
    private final List<ConfigurableApplicationContext> contexts;

    /** @param contexts in the order of their main classes */
    RunningApplications(List<Class<?>> mains, List<ConfigurableApplicationContext> contexts) {
        this.mains = mains;
        this.contexts = contexts;
    }

    /** @throws IllegalArgumentException unless exactly one application has a bean of this type */
    public <T> T bean(Class<T> type) {
        List<Class<?>> owners = mains.stream()
                .filter(main -> context(main).getBeanNamesForType(type).length > 0)
                .toList();
        Assert.isTrue(!owners.isEmpty(), () -> "No application has a bean of " + type);
        Assert.isTrue(
                owners.size() == 1,
                () -> "Several applications have a bean of " + type + ". Use context(application).getBean(type)");
        return context(owners.getFirst()).getBean(type);
    }

    /** @param application its main class */
    public ConfigurableApplicationContext context(Class<?> application) {
        Assert.isTrue(mains.contains(application), () -> application + " is not among the applications");
        return contexts.get(mains.indexOf(application));
    }

    /** @param application its main class */
    public JdbcClient jdbc(Class<?> application) {
        return JdbcClient.create(context(application).getBean(DataSource.class));
    }

    /**
     * The fields of each event of this type that an application has published. A deadline's event counts once it has fired.
     *
     * @param type the simple name of a record or an Avro schema, or the value of {@code @EventType}
     */
    public List<Map<String, Object>> events(String type) {
        return contexts.stream()
                .flatMap(context -> OutboxEvent.allOf(context).stream())
                .filter(event -> event.type().equals(type))
                .map(OutboxEvent::fields)
                .toList();
    }
}
