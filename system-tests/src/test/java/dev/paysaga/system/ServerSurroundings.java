package dev.paysaga.system;

import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;

/**
 * What docker-compose.small-disk.yml expects around a server: a file system of 12 GiB for its data, and the sandbox and an S3
 * server in containers of their own. Mounting needs root.
 */
final class ServerSurroundings {

    private static final String NAME = "paysaga-test-outside";

    private final Server server;
    private final Path disk;

    ServerSurroundings(Server server) {
        this.server = server;
        this.disk = server.state.resolveSibling("small-disk");
        server.paysaga
                .with("SMALL_DISK", disk.toString())
                .with(
                        "PAYSAGA_COMPOSE_FILES",
                        Repository.ROOT
                                .resolve("system-tests/src/test/resources/docker-compose.small-disk.yml")
                                .toString());
    }

    /** The sandbox is built from the server's checkout. */
    void create() {
        server.succeed("""
                truncate --size 12G "$SMALL_DISK.img" && mkfs.ext4 -q -m 0 "$SMALL_DISK.img"
                mkdir -p "$SMALL_DISK" && mount -o loop "$SMALL_DISK.img" "$SMALL_DISK"
                docker network create %1$s
                docker build --quiet --build-arg SERVICE=sandbox --tag %1$s .
                docker run --detach --name %1$s-sandbox --network %1$s --network-alias sandbox --memory 384m \
                    --publish "127.0.0.1:$PAYSAGA_SANDBOX_PORT:8080" --env JDK_JAVA_OPTIONS=-XX:TieredStopAtLevel=1 \
                    %1$s 0.0.0.0 8080 "http://127.0.0.1:$PAYSAGA_SANDBOX_PORT" /tmp/journal
                """.formatted(NAME));
        emptyDisk();
    }

    void emptyDisk() {
        server.succeed("""
                cd "$SMALL_DISK" && rm -rf ./*
                mkdir {order,inventory,account,notification,console}-db kafka disk
                """);
    }

    /** Fills the disk with a file, so that this many MiB stay free. */
    void leaveFree(long mebibytes) {
        server.succeed("""
                cd "$SMALL_DISK" && rm -f filler && sync -f .
                fallocate --length $(($(df --block-size=1M --output=avail . | tail -n 1) - %d - 1))M filler
                """.formatted(mebibytes));
        if (mebibytes == 0) {
            server.shell("cat /dev/zero >> \"$SMALL_DISK/filler\"");
        }
    }

    void deleteFiller() {
        server.succeed("rm \"$SMALL_DISK/filler\"");
    }

    /** @return the content of backup.env */
    String startStorage() {
        return startS3(server, NAME);
    }

    /** @return the content of backup.env, which ends with the secret */
    static String startS3(Server server, String network) {
        String secret = UUID.randomUUID().toString();
        server.succeed("""
                mkdir -p "$PAYSAGA_STATE-s3" && cd "$PAYSAGA_STATE-s3"
                openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=storage -addext subjectAltName=DNS:storage -keyout private.key -out public.crt
                cp public.crt "$PAYSAGA_STATE/storage.crt"
                docker run --detach --name %1$s-s3 --network %1$s --network-alias storage --tmpfs /var/lib/postgresql/data \
                    --volume "$(readlink -f "$(command -v minio)"):/minio:ro" --volume "$PWD:/certs" --entrypoint sh --env MINIO_UPDATE=off \
                    --env MINIO_BROWSER=off --env MINIO_ROOT_USER=shop --env MINIO_ROOT_PASSWORD=%2$s postgres:17 \
                    -c 'mkdir -p /s3/shop /tls && cp /certs/* /tls && exec /minio server --certs-dir /tls /s3'
                """.formatted(network, secret));
        await().pollInterval(Duration.ofSeconds(1))
                .atMost(Duration.ofMinutes(2))
                .until(() -> server.succeed("docker logs " + network + "-s3").contains("API: https"));
        return "RESTIC_REPOSITORY=s3:https://storage:9000/shop/paysaga\nRESTIC_CACERT=/state/storage.crt\n"
                + "AWS_ACCESS_KEY_ID=shop\nAWS_SECRET_ACCESS_KEY=" + secret;
    }

    /** Call it after the server's containers are deleted. */
    void delete() {
        server.paysaga.program("bash", "-c", """
                docker rm --force --volumes %1$s-sandbox %1$s-s3
                docker network rm %1$s
                umount "$SMALL_DISK"
                rm -f "$SMALL_DISK.img"
                """.formatted(NAME));
    }
}
