package dev.paysaga.testkit.api;

import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import dev.paysaga.testkit.GeneratedDocument;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.mock.web.MockServletContext;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.context.support.GenericWebApplicationContext;
import tools.jackson.databind.json.JsonMapper;

/**
 * Compares a service's OpenAPI document with the committed ones. {@code docs/openapi/<service>.json} is a {@link GeneratedDocument}
 * and must be current. Each {@code <service>.json} in or below {@code docs/openapi/baseline} is a released document that clients rely on.
 *
 * <p>At a release, copy the current documents to {@code docs/openapi/baseline/<version>}.
 */
public final class ApiContract {

    private static final JsonMapper JSON = JsonMapper.shared();

    private ApiContract() {}

    /**
     * Checks the document. With {@code -Dpaysaga.documents=write} it first writes the current one, and a baseline if there is none.
     *
     * @param service name of the service, such as {@code order}
     * @param served the document at {@code /v3/api-docs}
     * @throws AssertionError if the committed document is not current, or if the new one breaks clients
     */
    public static void verify(String service, String served) {
        String path = "docs/openapi/" + service + ".json";
        String text = served.strip() + "\n";
        GeneratedDocument.verify(path, text);
        Path baseline = GeneratedDocument.locate("docs/openapi/baseline/" + service + ".json");
        try {
            List<Path> releases = releases(baseline);
            if (releases.isEmpty()) {
                if (!GeneratedDocument.isWriting()) {
                    throw new AssertionError(baseline + " is missing. Run this test with -Dpaysaga.documents=write.");
                }
                Files.writeString(baseline, text);
            }
            for (Path release : releases) {
                List<String> breaches = BreakingChanges.between(JSON.readTree(release.toFile()), JSON.readTree(served));
                if (!breaches.isEmpty()) {
                    throw new AssertionError(
                            "Clients of " + service + " would break:\n  " + String.join("\n  ", breaches)
                                    + "\nThey rely on " + release
                                    + ". Add a new field or call and keep the old one, or add a new version of the API.");
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Path> releases(Path baseline) throws IOException {
        try (Stream<Path> files = Files.walk(baseline.resolveSibling("."))) {
            return files.filter(file -> file.endsWith(baseline.getFileName()))
                    .map(Path::normalize)
                    .sorted()
                    .toList();
        }
    }

    /**
     * The document of an application that is not running: it is made from its controllers, and takes no database, no broker
     * and no port.
     *
     * @param application the class with {@code @SpringBootApplication}
     */
    public static String document(Class<?> application) {
        try (var context = new SpringApplicationBuilder(application)
                .contextFactory(type -> new UnstartedContext())
                .run(
                        // Should a bean ask for a server after all, it fails instead of finding one at a default
                        // address.
                        "--spring.datasource.url=jdbc:none:",
                        "--spring.kafka.bootstrap-servers=",
                        "--saga.schema-registry-url=mock://none",
                        "--logging.level.root=warn")) {
            return MockMvcBuilders.standaloneSetup(context.getBean("apiDocument"))
                    .build()
                    .perform(get("/v3/api-docs"))
                    .andReturn()
                    .getResponse()
                    .getContentAsString(StandardCharsets.UTF_8);
        } catch (Exception e) {
            throw new IllegalStateException("The OpenAPI document of " + application.getName() + " failed", e);
        }
    }

    /** Knows the definitions of all beans and creates a bean only when it is asked for, so that nothing connects or starts. */
    private static final class UnstartedContext extends GenericWebApplicationContext {

        UnstartedContext() {
            super(new MockServletContext());
        }

        @Override
        protected void finishBeanFactoryInitialization(ConfigurableListableBeanFactory beans) {}

        @Override
        protected void finishRefresh() {}
    }
}
