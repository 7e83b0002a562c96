package dev.paysaga.saga;

import java.util.Objects;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.jdbc.DatabaseDriver;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.Assert;

/**
 * Whether the library is on in an application context. Only {@code saga.enabled=false} or a test without PostgreSQL turns it off.
 * Auto-configurations that use its conditions must come after {@link SagaSwitchAutoConfiguration}.
 */
public enum SagaSwitch {
    ON,
    /** By {@code saga.enabled=false}. */
    DISABLED,
    NO_DATABASE,
    /** H2, HSQLDB or Derby. */
    EMBEDDED_DATABASE,
    /** A server other than PostgreSQL. */
    OTHER_DATABASE;

    private static final String BEAN = "sagaSwitch";

    /** Decides at the first call, so that all auto-configurations get the same result. */
    public static SagaSwitch of(ConfigurableListableBeanFactory beans, Environment environment) {
        if (beans.getSingleton(BEAN) instanceof SagaSwitch decided) {
            return decided;
        }
        SagaSwitch decided = decide(beans, environment);
        beans.registerSingleton(BEAN, decided);
        return decided;
    }

    private static SagaSwitch decide(ConfigurableListableBeanFactory beans, Environment environment) {
        Boolean enabled = SwitchProperties.of(environment).enabled();
        if (IntegrationProperties.hasWholeStarter()) {
            Assert.state(
                    !Boolean.FALSE.equals(enabled),
                    "saga.enabled=false turns off saga-messaging and saga-idempotency, but not saga-starter");
            return ON;
        }
        if (enabled != null) {
            return enabled ? ON : DISABLED;
        }
        if (!isLoadedByTest()) {
            return ON;
        }
        var declared = new DeclaredDatabase(beans, environment);
        if (!declared.exists()) {
            return NO_DATABASE;
        }
        DatabaseDriver driver = declared.driver();
        if (driver == DatabaseDriver.POSTGRESQL || driver == DatabaseDriver.UNKNOWN) {
            return ON;
        }
        return DeclaredDatabase.isEmbedded(driver) ? EMBEDDED_DATABASE : OTHER_DATABASE;
    }

    /** By the stack, as in Spring Boot's DevTools. The class path would not do: a production build can contain test libraries. */
    static boolean isLoadedByTest() {
        return StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                        .anyMatch(name -> name.startsWith("org.springframework.test.context.")
                                || name.startsWith("org.springframework.boot.test.")));
    }

    /** Matches if the library is on. */
    public static class On implements ConfigurationCondition {
        @Override
        public ConfigurationPhase getConfigurationPhase() {
            return ConfigurationPhase.REGISTER_BEAN;
        }

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return of(Objects.requireNonNull(context.getBeanFactory()), context.getEnvironment()) == ON;
        }
    }

    /** Matches if the library is off. */
    public static final class Off extends On {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return !super.matches(context, metadata);
        }
    }
}
