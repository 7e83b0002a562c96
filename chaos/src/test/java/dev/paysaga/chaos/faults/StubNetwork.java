package dev.paysaga.chaos.faults;

import java.time.Duration;
import java.util.List;

/** A stub that lists a target for every kind of network fault, and injects no fault. */
final class StubNetwork implements NetworkFaults {

    @Override
    public List<String> links() {
        return List.of("order→order-db", "order→kafka", "account→kafka");
    }

    @Override
    public List<String> slowLinks() {
        return links();
    }

    @Override
    public List<String> replicas() {
        return List.of("order#2", "account#2");
    }

    @Override
    public boolean hasClocks() {
        return true;
    }

    @Override
    public List<String> limits() {
        return List.of();
    }

    @Override
    public void cut(String link) {}

    @Override
    public void mend(String link) {}

    @Override
    public void slow(String link, Duration by) {}

    @Override
    public void moveClock(String process, Duration by) {}

    @Override
    public void close() {}
}
