package dev.paysaga.saga;

import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.jdbc.DatabaseDriver;
import org.springframework.boot.jdbc.EmbeddedDatabaseConnection;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.util.ClassUtils;

/** Infers a test's database from properties and bean definitions: a condition cannot open a connection. */
record DeclaredDatabase(ConfigurableListableBeanFactory beans, Environment environment) {
    /** Spring Boot declares it if it builds the pool from {@code spring.datasource}. */
    private static final String DETAILS_OF_PROPERTIES = "PropertiesJdbcConnectionDetails";

    /** The bean of {@code @AutoConfigureTestDatabase}, which sets no property for its default. */
    private static final String DEFAULT_REPLACEMENT = "nonTestEmbeddedDataSourceBeanFactoryPostProcessor";

    private static final String DYNAMIC_PROPERTIES = "Dynamic Test Properties";
    private static final String PROPERTY_REGISTRAR = "org.springframework.test.context.DynamicPropertyRegistrar";

    static boolean isEmbedded(DatabaseDriver driver) {
        return Set.of("h2", "hsqldb", "derby").contains(driver.getId());
    }

    boolean exists() {
        return names(DataSource.class).findAny().isPresent();
    }

    /** UNKNOWN if only a connection can tell. */
    DatabaseDriver driver() {
        String url = property("spring.datasource.hikari.jdbc-url", property("spring.datasource.url", ""));
        DatabaseDriver ofUrl = driverOf(url);
        boolean server = ofUrl != DatabaseDriver.UNKNOWN && !isEmbedded(ofUrl);
        if (isChosenLater()) {
            return server ? ofUrl : DatabaseDriver.UNKNOWN;
        }
        boolean byDefault = url.isEmpty()
                && (names(JdbcConnectionDetails.class).findAny().isPresent()
                        || names(EmbeddedDatabase.class).findAny().isPresent());
        if (byDefault || isReplacedInTest(url)) {
            String embedded =
                    EmbeddedDatabaseConnection.get(beans.getBeanClassLoader()).getUrl("any");
            return driverOf(embedded == null ? "" : embedded);
        }
        return ofUrl;
    }

    /** Skips wrappers, as in {@code jdbc:tc:mysql:} and {@code jdbc:p6spy:h2:}. */
    private static DatabaseDriver driverOf(String url) {
        String plain = url.replaceFirst("^jdbc:(tc|p6spy|otel|aws-wrapper|log4jdbc):", "jdbc:");
        return plain.startsWith("jdbc:") ? DatabaseDriver.fromJdbcUrl(plain) : DatabaseDriver.UNKNOWN;
    }

    /** By a service connection, Docker Compose or a test's registrar, which take precedence over the URL. */
    private boolean isChosenLater() {
        ClassLoader classes = beans.getBeanClassLoader();
        return names(JdbcConnectionDetails.class)
                        .map(name -> beans.getType(name, false))
                        .anyMatch(type -> type == null || !type.getSimpleName().equals(DETAILS_OF_PROPERTIES))
                || ClassUtils.isPresent(PROPERTY_REGISTRAR, classes)
                        && names(ClassUtils.resolveClassName(PROPERTY_REGISTRAR, classes))
                                .findAny()
                                .isPresent();
    }

    /** By {@code @AutoConfigureTestDatabase}, which by default keeps a database that the test provides. */
    private boolean isReplacedInTest(String url) {
        String replace = property(
                "spring.test.database.replace",
                beans.containsBeanDefinition(DEFAULT_REPLACEMENT) ? "non_test" : "none");
        boolean ofTest = url.startsWith("jdbc:tc:")
                || environment instanceof ConfigurableEnvironment all
                        && all.getPropertySources().contains(DYNAMIC_PROPERTIES);
        return replace.equalsIgnoreCase("any") || !replace.equalsIgnoreCase("none") && !ofTest;
    }

    private String property(String name, String otherwise) {
        var bound = Binder.get(environment).bind(name, String.class);
        return bound.isBound() ? bound.get().strip() : otherwise;
    }

    private Stream<String> names(Class<?> type) {
        return Stream.of(beans.getBeanNamesForType(type, true, false));
    }
}
