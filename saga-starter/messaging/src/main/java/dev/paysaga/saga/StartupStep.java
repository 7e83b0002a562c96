package dev.paysaga.saga;

import org.springframework.context.SmartLifecycle;

/**
 * Work that must succeed before the application handles requests or events; a failure stops the start. Unlike the creation of a bean,
 * it does not run with {@code spring.context.exit=onRefresh}, which has no database.
 */
public final class StartupStep implements SmartLifecycle {

    private final int phase;
    private final Runnable work;
    private volatile boolean running;

    /** @param phase of {@link SmartLifecycle}: lower ones run earlier */
    public StartupStep(int phase, Runnable work) {
        this.phase = phase;
        this.work = work;
    }

    @Override
    public void start() {
        work.run();
        running = true;
    }

    @Override
    public void stop() {
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return phase;
    }
}
