/** Checks which Maven command runs each test. */
@NullMarked
package dev.paysaga.system.suites;

import org.jspecify.annotations.NullMarked;
