package dev.paysaga.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.util.Assert;

/**
 * The Spring Boot applications of a saga, for {@link Sagas} and {@link Crashes}. Each gets a database of its own. It does not see the
 * resources in the others' jars or folders, such as {@code application.properties} and {@code db/migration}.
 *
 * <p>{@link Sagas} starts them at their first use, and they run until {@link #close}. Tests that share them must not run in parallel.
 */
public final class Applications implements AutoCloseable {

    private final List<Launcher> launchers;
    private final List<OfflineApplication> offline = new ArrayList<>();

    private Applications(List<Launcher> launchers) {
        this.launchers = launchers;
    }

    /** @param applications their main classes, which are started by their {@code main} method if they have one */
    public static Applications of(Class<?>... applications) {
        List<Class<?>> all = List.of(applications);
        Assert.isTrue(
                !all.isEmpty() && Set.copyOf(all).size() == all.size(), "List each application's main class once");
        return new Applications(Stream.of(applications)
                .map(main -> new Launcher(main, all, List.of()))
                .toList());
    }

    /**
     * Returns other applications, one of which is changed before its beans are found. The change can set properties, or register a
     * bean, which replaces a scanned component of the same name.
     *
     * @param application its main class
     */
    public Applications with(Class<?> application, ApplicationContextInitializer<GenericApplicationContext> change) {
        Assert.isTrue(
                launchers.stream().anyMatch(launcher -> launcher.main().equals(application)),
                () -> application + " is not among the applications");
        return new Applications(launchers.stream()
                .map(launcher -> launcher.main().equals(application) ? launcher.with(change) : launcher)
                .toList());
    }

    List<Launcher> launchers() {
        return launchers;
    }

    List<OfflineApplication> offline() {
        if (offline.isEmpty()) {
            String registry = "mock://" + UUID.randomUUID();
            try {
                launchers.forEach(launcher -> offline.add(OfflineApplication.start(launcher, registry)));
                List<String> names =
                        offline.stream().map(OfflineApplication::name).toList();
                Assert.state(
                        Set.copyOf(names).size() == names.size(),
                        () -> "Each application needs its own spring.application.name, but they have " + names);
            } catch (RuntimeException | Error e) {
                close();
                throw e;
            }
        }
        return offline;
    }

    @Override
    public void close() {
        offline.forEach(OfflineApplication::close);
        offline.clear();
    }
}
