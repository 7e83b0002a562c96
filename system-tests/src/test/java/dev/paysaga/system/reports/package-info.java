/** Reads the test reports of a whole build. {@code .ci/run} calls it after the tests. */
@NullMarked
package dev.paysaga.system.reports;

import org.jspecify.annotations.NullMarked;
