package dev.paysaga.saga.datasource;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Properties of the sessions in the starter's connection pools.
 *
 * @param readCommitted Whether transactions default to READ COMMITTED, overriding the server's default. With a pooler, or Hikari's own
 *     level or initial SQL, that adds one statement to each transaction, and a stricter default stops the start.
 *     Paysaga's services need it.
 */
@ConfigurationProperties("saga.database")
record DatabaseProperties(@DefaultValue("false") boolean readCommitted) {}
