package dev.paysaga.testkit;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringApplicationRunListener;
import org.springframework.boot.bootstrap.ConfigurableBootstrapContext;
import org.springframework.boot.context.TypeExcludeFilter;
import org.springframework.boot.test.context.TestComponent;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationBeanNameGenerator;
import org.springframework.context.annotation.ScannedGenericBeanDefinition;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.core.type.classreading.MetadataReaderFactory;
import org.springframework.util.ReflectionUtils;

/**
 * Starts one of several applications that share a class path.
 *
 * @param all the main classes of all of them
 */
record Launcher(
        Class<?> main, List<Class<?>> all, List<ApplicationContextInitializer<GenericApplicationContext>> changes) {

    /** Properties that would lead a part of the application to its usual servers, each with the one whose value replaces it. */
    private static final Map<String, String> OTHER_ADDRESSES = Map.ofEntries(
            Map.entry("spring.datasource.hikari.jdbc-url", "spring.datasource.url"),
            Map.entry("saga.relay.url", "spring.datasource.url"),
            Map.entry("spring.kafka.admin.bootstrap-servers", "spring.kafka.bootstrap-servers"),
            Map.entry("spring.kafka.consumer.bootstrap-servers", "spring.kafka.bootstrap-servers"),
            Map.entry("spring.kafka.producer.bootstrap-servers", "spring.kafka.bootstrap-servers"));

    Launcher with(ApplicationContextInitializer<GenericApplicationContext> change) {
        var more = new ArrayList<>(changes);
        more.add(change);
        return new Launcher(main, all, List.copyOf(more));
    }

    PostgresDatabase createDatabase() {
        String name = main.getSimpleName().toLowerCase(Locale.ROOT);
        // PostgreSQL truncates names at 63 bytes.
        return PostgresServer.shared().createDatabase(name.substring(0, Math.min(name.length(), 30)));
    }

    /** @param properties those of {@link TestServers}; they override the application's, even if its main method ignores its arguments */
    ConfigurableApplicationContext start(Map<String, Object> properties) {
        var start = new Start(properties);
        Method method = ReflectionUtils.findMethod(main, "main", String[].class);
        SpringApplication.withHook(start::listenTo, () -> {
            if (method == null) {
                SpringApplication.run(main);
            } else {
                ReflectionUtils.makeAccessible(method);
                ReflectionUtils.invokeMethod(method, null, (Object) new String[0]);
            }
        });
        return Objects.requireNonNull(start.context, () -> "The main method of " + main + " ran no SpringApplication");
    }

    private final class Start implements SpringApplicationRunListener {

        private final Map<String, Object> properties;
        private @Nullable ConfigurableApplicationContext context;

        Start(Map<String, Object> properties) {
            this.properties = new HashMap<>(properties);
        }

        SpringApplicationRunListener listenTo(SpringApplication application) {
            application.setResourceLoader(new DefaultResourceLoader(new OwnResources(main, all)));
            application.setBannerMode(Banner.Mode.OFF);
            application.setRegisterShutdownHook(false);
            return this;
        }

        @Override
        public void environmentPrepared(ConfigurableBootstrapContext bootstrap, ConfigurableEnvironment environment) {
            OTHER_ADDRESSES.forEach((other, usual) -> {
                if (environment.containsProperty(other)) {
                    copy(usual, other);
                }
            });
            for (String tool : List.of("spring.flyway.", "spring.liquibase.")) {
                if (environment.containsProperty(tool + "url") || environment.containsProperty(tool + "user")) {
                    copy("spring.datasource.url", tool + "url");
                    copy("spring.datasource.username", tool + "user");
                    copy("spring.datasource.password", tool + "password");
                }
            }
            environment.getPropertySources().addFirst(new MapPropertySource("saga-testkit", properties));
        }

        private void copy(String from, String to) {
            properties.put(to, Objects.requireNonNull(properties.get(from)));
        }

        @Override
        public void contextPrepared(ConfigurableApplicationContext prepared) {
            context = prepared;
            // A proxy of a package-private type must be defined by that type's class loader.
            prepared.addBeanFactoryPostProcessor(new BeanDefinitionRegistryPostProcessor() {
                @Override
                public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
                    ((ConfigurableListableBeanFactory) registry).setBeanClassLoader(main.getClassLoader());
                }
            });
            var generic = (GenericApplicationContext) prepared;
            changes.forEach(change -> change.initialize(generic));
            prepared.getBeanFactory().registerSingleton("sagaScanFilter", new ScanFilter(generic));
        }
    }

    /** Hides from the component scan what a change has replaced, and, as a {@code @SpringBootTest} does, each {@code @TestConfiguration}. */
    private static final class ScanFilter extends TypeExcludeFilter {

        private final BeanDefinitionRegistry registry;
        private final List<String> registered;

        ScanFilter(BeanDefinitionRegistry registry) {
            this.registry = registry;
            this.registered = List.of(registry.getBeanDefinitionNames());
        }

        @Override
        public boolean match(MetadataReader type, MetadataReaderFactory readers) {
            return type.getAnnotationMetadata().isAnnotated(TestComponent.class.getName())
                    || registered.contains(AnnotationBeanNameGenerator.INSTANCE.generateBeanName(
                            new ScannedGenericBeanDefinition(type), registry));
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof ScanFilter filter && registered.equals(filter.registered);
        }

        @Override
        public int hashCode() {
            return registered.hashCode();
        }
    }
}
