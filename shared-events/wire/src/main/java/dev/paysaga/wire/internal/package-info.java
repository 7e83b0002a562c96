/** Reads the offsets, settings and records of Kafka topics. It is not for applications, and may change in any release. */
@NullMarked
package dev.paysaga.wire.internal;

import org.jspecify.annotations.NullMarked;
