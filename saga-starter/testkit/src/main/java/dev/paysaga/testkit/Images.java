package dev.paysaga.testkit;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.NotFoundException;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.dockerclient.TransportConfig;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.ImageNameSubstitutor;

/** Pulls a missing image once. Testcontainers would retry for two minutes, and its error does not name the way out. */
final class Images {

    private static final String CLEANUP = "testcontainers/ryuk:0.14.0";
    private static final int PULL_MINUTES = 10;

    private Images() {}

    static void require(String image) {
        // DockerClientFactory.client() would first pull and start the image of Testcontainers' cleanup.
        TransportConfig engine = DockerClientFactory.instance().getTransportConfig();
        DockerImageName name = substitute(image);
        try (DockerClient docker = DockerClientProviderStrategy.getClientForConfig(engine)) {
            if (!exists(docker, name)) {
                pull(docker, name);
            }
            if (!Boolean.parseBoolean(System.getenv("TESTCONTAINERS_RYUK_DISABLED"))) {
                name = substitute(CLEANUP);
                // Any version will do, because the application chooses that of Testcontainers.
                if (docker.listImagesCmd()
                        .withReferenceFilter(name.getUnversionedPart())
                        .exec()
                        .isEmpty()) {
                    pull(docker, name);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while pulling " + name, e);
        } catch (IOException | RuntimeException e) {
            throw new IllegalStateException(
                    "Docker could not pull the image " + name
                            + ". To test without containers, set the environment variable"
                            + " PAYSAGA_TEST_SERVERS=embedded. Docker's error: " + e.getMessage(),
                    e);
        }
    }

    private static DockerImageName substitute(String image) {
        return ImageNameSubstitutor.instance().apply(DockerImageName.parse(image));
    }

    private static void pull(DockerClient docker, DockerImageName name) throws InterruptedException {
        var pull = docker.pullImageCmd(name.getUnversionedPart())
                .withTag(name.getVersionPart())
                .start();
        if (!pull.awaitCompletion(PULL_MINUTES, TimeUnit.MINUTES)) {
            throw new IllegalStateException("not finished after " + PULL_MINUTES + " minutes");
        }
    }

    private static boolean exists(DockerClient docker, DockerImageName name) {
        try {
            docker.inspectImageCmd(name.asCanonicalNameString()).exec();
            return true;
        } catch (NotFoundException e) {
            return false;
        }
    }
}
