package dev.paysaga.system;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Classes with this annotation run one at a time, in parallel with all others. Their stacks use {@link CommandLine#readingSharedClasses}.
 * System tests spend much of their time waiting, so two of them fit on two cores.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock(SecondLane.LOCK)
public @interface SecondLane {

    /** A class of the first lane that takes this lock runs alone. */
    String LOCK = "second lane";
}
