/** Events in an application's own tests, without PostgreSQL and Kafka. */
@NullMarked
package dev.paysaga.saga.test;

import org.jspecify.annotations.NullMarked;
