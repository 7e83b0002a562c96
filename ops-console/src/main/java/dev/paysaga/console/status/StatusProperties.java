package dev.paysaga.console.status;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Settings of the address {@code /status}.
 *
 * @param disk a folder on the disk that holds the databases and Kafka, whose free space the console then watches; a server
 *     installation sets it
 */
@ConfigurationProperties("paysaga.console")
record StatusProperties(@Nullable Path disk) {}
