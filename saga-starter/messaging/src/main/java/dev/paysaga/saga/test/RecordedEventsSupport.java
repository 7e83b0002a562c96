package dev.paysaga.saga.test;

import dev.paysaga.saga.SagaDatabase;
import dev.paysaga.saga.deadline.Deadlines;
import dev.paysaga.saga.inbox.DirectDelivery;
import dev.paysaga.saga.outbox.EventPublisher;
import java.util.List;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/**
 * Gives each test context without an outbox a recording publisher, and clears it before each test. Only Spring's test framework
 * loads this class. Unlike an auto-configuration, it reaches every slice without a change of the test.
 */
final class RecordedEventsSupport implements ContextCustomizerFactory, TestExecutionListener {
    @Override
    public ContextCustomizer createContextCustomizer(Class<?> test, List<ContextConfigurationAttributes> attributes) {
        return new Recording();
    }

    @Override
    public void beforeTestMethod(TestContext test) {
        if (test.hasApplicationContext()) {
            test.getApplicationContext().getBeanProvider(RecordedEvents.class).ifAvailable(RecordedEvents::clear);
        }
    }

    /** A record, because customizers are part of the key of the context cache. */
    private record Recording() implements ContextCustomizer {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            context.addBeanFactoryPostProcessor(beans -> {
                if (!(beans instanceof BeanDefinitionRegistry registry)
                        || has(beans, SagaDatabase.class)
                        || has(beans, RecordedEvents.class)) {
                    return;
                }
                var deadlines = new RecordedDeadlines();
                registry.registerBeanDefinition(
                        "sagaRecordedDeadlines", new RootBeanDefinition(RecordedDeadlines.class, () -> deadlines));
                if (!has(beans, Deadlines.class)) {
                    registry.registerBeanDefinition(
                            "sagaDeadlines",
                            new RootBeanDefinition(Deadlines.class, () -> Deadlines.withoutOutbox(context, deadlines)));
                }
                registry.registerBeanDefinition(
                        "sagaRecordedEvents",
                        new RootBeanDefinition(
                                RecordedEvents.class,
                                () -> new RecordedEvents(new DirectDelivery(context), deadlines)));
                if (!has(beans, EventPublisher.class)) {
                    registry.registerBeanDefinition(
                            "sagaEventPublisher",
                            new RootBeanDefinition(
                                    EventPublisher.class,
                                    () -> EventPublisher.withoutOutbox(
                                            context, context.getBean(RecordedEvents.class))));
                }
            });
        }

        private static boolean has(ListableBeanFactory beans, Class<?> type) {
            return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type, true, false).length > 0;
        }
    }
}
