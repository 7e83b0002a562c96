package dev.paysaga.order;

/**
 * How many platform threads run this service's virtual threads, and so its requests.
 *
 * <p>The JDK's default is one per core, but the operating system shares busy cores by thread. On a small machine, requests then get too
 * little CPU time whenever other work runs, such as autovacuum. They pile up within seconds, and new orders are refused. With more
 * carriers, the orders are accepted and wait in the outbox or in Kafka instead.
 */
final class CarrierThreads {

    private static final String PROPERTY = "jdk.virtualThreadScheduler.parallelism";
    private static final int MINIMUM = 8;

    private CarrierThreads() {}

    /** Keeps a number that is set already. The JDK reads it only once, so call this before anything uses virtual threads. */
    static void ensureMinimum() {
        int carriers = Math.max(MINIMUM, Runtime.getRuntime().availableProcessors());
        System.getProperties().putIfAbsent(PROPERTY, Integer.toString(carriers));
    }
}
