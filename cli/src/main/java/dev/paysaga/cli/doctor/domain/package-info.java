/** Decides which observations are warnings or failures, and what to do about them. */
@NullMarked
package dev.paysaga.cli.doctor.domain;

import org.jspecify.annotations.NullMarked;
