package dev.paysaga.chaos;

import dev.paysaga.chaos.faults.ContainerNetworks;
import dev.paysaga.chaos.faults.Fault;
import dev.paysaga.chaos.faults.FaultNames;
import dev.paysaga.chaos.faults.NetworkFaults;
import dev.paysaga.chaos.faults.Proxies;
import dev.paysaga.chaos.faults.StandbyFaults;
import dev.paysaga.chaos.verdict.ChaosResult;
import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.StandbyMode;
import dev.paysaga.cli.processes.compose.ComposeSystem;
import dev.paysaga.cli.processes.embedded.Stack;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "chaos",
        description =
                "Runs load with faults, then checks that nothing was lost or doubled and that all answers to clients hold."
                        + " Exits 0 if the run is clean, 1 if it is not, and 3 if it is inconclusive.")
public final class ChaosCommand extends PaysagaCommand {

    /** From this number of minutes on, overlapping slow starts could keep some service down for a {@link RecoveryProbe}'s whole limit. */
    private static final int LONG_RUN_MINUTES = 5;

    enum Mode {
        RANDOM,
        STEPS,
        REPLICAS;

        boolean takes(String option) {
            return switch (option) {
                case "--html", "--markdown" -> true;
                case "--against" -> this != REPLICAS;
                case "--seed", "--rate" -> this != STEPS;
                default -> this == RANDOM;
            };
        }
    }

    @Parameters(
            arity = "0..1",
            paramLabel = "steps|replicas",
            description = {
                "steps: kill each service at each step of the saga, instead of injecting random faults. Takes only --against, --html and --markdown.",
                "replicas: kill one of two replicas of each service in turn. Takes only --rate, --seed, --html and --markdown."
            })
    private Mode mode = Mode.RANDOM;

    @Spec
    private @Nullable CommandSpec typed;

    @Option(
            names = "--html",
            paramLabel = "FILE",
            description = "Write the run's page here, instead of under .paysaga/chaos/.")
    private @Nullable Path html;

    @Option(
            names = "--minutes",
            defaultValue = "3",
            description = "Duration of load and faults (${DEFAULT-VALUE}); fractions are allowed.")
    private double minutes;

    @Option(names = "--rate", description = "Clients per second (20; for replicas, 5).")
    private @Nullable Integer rate;

    @Option(names = "--seed", description = "The same seed gives the same faults and clients; random by default.")
    private @Nullable Long seed;

    @Option(
            names = "--faults",
            arity = "1..*",
            paramLabel = "KIND",
            completionCandidates = KindNames.class,
            description = "Inject only these kinds, separated by commas: ${COMPLETION-CANDIDATES}."
                    + " Those from records-expired on run only when named, because they change the stack permanently:"
                    + " they delete data or add partitions.")
    private @Nullable List<String> faults;

    @Option(names = "--every", defaultValue = "10", description = "Seconds between two faults (${DEFAULT-VALUE}).")
    private double every;

    @Option(
            names = "--provider-faults",
            defaultValue = "0.1",
            paramLabel = "SHARE",
            description = "Share of the card provider's requests and callbacks that get a fault (${DEFAULT-VALUE}).")
    private double providerFaults;

    @Option(names = "--markdown", paramLabel = "FILE", description = "Append the result to this file.")
    private @Nullable Path markdown;

    @Option(
            names = "--against",
            defaultValue = "embedded",
            paramLabel = "embedded|compose",
            description =
                    "The embedded stack, which is started and stopped, or the containers of docker compose, which must be running.")
    private Backend against = Backend.EMBEDDED;

    @Option(
            names = "--standbys",
            paramLabel = "sync|async",
            description = "Give each database a standby, and add lag and failover to the faults.")
    private StandbyMode standbys = StandbyMode.NONE;

    @Option(
            names = "--pooler",
            description = "Connect the services through the installed PgBouncer, and add it to the targets of faults.")
    private boolean pooler;

    /** For the help. */
    static final class KindNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Arrays.stream(Fault.values()).map(Fault::optionName).iterator();
        }
    }

    @Override
    public Integer call() {
        for (OptionSpec option :
                Objects.requireNonNull(typed).commandLine().getParseResult().matchedOptions()) {
            if (!mode.takes(option.longestName())) {
                throw usageError(option.longestName() + " does not apply to chaos "
                        + mode.name().toLowerCase(Locale.ROOT));
            }
        }
        if (html != null
                && (Files.isDirectory(html)
                        || !Files.isWritable(html.toAbsolutePath().resolveSibling(".")))) {
            throw usageError("--html must name a file in a folder that exists and is writable");
        }
        if (minutes <= 0 || rate() < 1 || every < 1) {
            throw usageError("--minutes and --rate must be positive, --every at least 1");
        }
        if (!(providerFaults >= 0 && providerFaults <= 1)) {
            throw usageError("--provider-faults must be from 0 to 1, such as 0.1 for a tenth");
        }
        if (against == Backend.COMPOSE && standbys != StandbyMode.NONE) {
            throw usageError("--standbys needs the embedded stack: the containers have no standbys");
        }
        if (against == Backend.COMPOSE && pooler) {
            throw usageError("--pooler needs the embedded stack: the containers have no pooler");
        }
        Set<Fault> named = namedFaults();
        ChaosResult result = against == Backend.COMPOSE ? inContainers(named) : embedded(named);
        Terminal.OUT.print(ending(result));
        if (markdown != null) {
            Layout.write(markdown, result.markdown() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
        return result.verdict().exitCode();
    }

    /** The last lines: the verdict and the next commands. */
    String ending(ChaosResult result) {
        String repeat =
                result.clean() ? "" : "Repeat this run with: " + Layout.command(arguments(result.seed())) + "\n";
        return "%n%s%n%s%s%n"
                .formatted(result.conclusion(), repeat, against == Backend.COMPOSE ? howToStop(against) : howToStart());
    }

    /** Null without {@code --faults}. */
    private @Nullable Set<Fault> namedFaults() {
        if (standbys == StandbyMode.UNPROTECTED) {
            throw usageError(
                    "--standbys must be sync or async: after an unprotected failover, all databases must be restored");
        }
        if (faults == null) {
            return null;
        }
        Set<Fault> named;
        try {
            named = FaultNames.parse(faults);
        } catch (IllegalArgumentException invalid) {
            throw usageError(String.valueOf(invalid.getMessage()));
        }
        if (against == Backend.COMPOSE) {
            refuse(named, Fault::deletesFiles, "needs the embedded stack: chaos cannot delete a container's files");
        }
        if (standbys == StandbyMode.NONE) {
            refuse(named, kind -> kind == Fault.LAG || kind == Fault.FAILOVER, "needs --standbys");
        } else {
            refuse(
                    named,
                    Fault::deletesRecords,
                    "cannot run with --standbys, whose verdict needs every record in Kafka");
        }
        return named;
    }

    private void refuse(Set<Fault> named, Predicate<Fault> impossible, String reason) {
        List<Fault> refused = named.stream().filter(impossible).toList();
        if (!refused.isEmpty()) {
            throw usageError("--faults " + FaultNames.format(refused) + " " + reason);
        }
    }

    /** The arguments that give the same clients and the same schedule. */
    String arguments(long usedSeed) {
        String backend = against == Backend.COMPOSE ? " --against compose" : "";
        if (mode == Mode.STEPS) {
            return "chaos steps" + backend;
        }
        if (mode == Mode.REPLICAS) {
            return "chaos replicas --rate " + rate() + " --seed " + usedSeed;
        }
        Set<Fault> named = namedFaults();
        return "chaos --minutes " + plain(minutes) + " --rate " + rate() + " --seed " + usedSeed + " --every "
                + plain(every)
                + " --provider-faults " + plain(providerFaults)
                + (named == null ? "" : " --faults " + FaultNames.format(named))
                + (standbys == StandbyMode.NONE
                        ? ""
                        : " --standbys " + standbys.name().toLowerCase(Locale.ROOT))
                + (pooler ? " --pooler" : "")
                + backend;
    }

    private static String plain(double number) {
        return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
    }

    private ChaosResult inContainers(@Nullable Set<Fault> named) {
        ComposeSystem system = compose();
        var chaos = new Chaos(system, Terminal.OUT);
        var networks = new ContainerNetworks(system);
        Set<String> running = system.alive();
        Thread interruption = onInterruption(chaos, () -> {
            // Ctrl-C also ends a docker command that is just starting, so any fault may be half begun or half ended.
            running.forEach(system::resume);
            networks.close();
            running.forEach(system::launch);
        });
        try (networks) {
            return run(chaos, networks, named);
        } finally {
            removeHook(interruption);
        }
    }

    private ChaosResult embedded(@Nullable Set<Fault> named) {
        Stack direct = stack();
        direct.usePooler(pooler);
        var proxies = new Proxies(direct.ports());
        Stack stack = mode == Mode.REPLICAS ? direct : direct.withWiring(proxies);
        Map<String, Integer> replicas = switch (mode) {
            case RANDOM -> Map.of();
            case STEPS -> Map.of(Databases.CONSOLE, 0);
            case REPLICAS -> ReplicaKills.REPLICAS;
        };
        StandbyFaults standbyFaults =
                standbys == StandbyMode.NONE ? null : new StandbyFaults(stack, standbys, stack.databases());
        var chaos = new Chaos(stack, replicas, standbyFaults, Terminal.OUT);
        // After an interruption, no process may stay paused, or connected to proxies that no longer exist.
        Thread interruption = onInterruption(chaos, direct::down);
        try (proxies) {
            // Running processes are connected directly, and must start again to use the proxies.
            stack.down();
            if (standbys != StandbyMode.NONE) {
                stack.useStandbys(standbys);
            }
            if (mode == Mode.STEPS) {
                stack.useDemoDeadlines();
            }
            Terminal.OUT.println(pooler ? "Starting behind PgBouncer ..." : "Starting ...");
            stack.up(replicas);
            if (minutes >= LONG_RUN_MINUTES) {
                Terminal.OUT.println("Archiving classes for faster starts ...");
                stack.archiveClasses();
            }
            ChaosResult result = run(chaos, proxies, named);
            // Services stop faster while their proxies exist.
            stack.down();
            return result;
        } finally {
            direct.down();
            removeHook(interruption);
        }
    }

    private static Thread onInterruption(Chaos chaos, Runnable cleanUp) {
        var hook = new Thread(() -> {
            try {
                chaos.abandon();
            } finally {
                cleanUp.run();
            }
        });
        Runtime.getRuntime().addShutdownHook(hook);
        return hook;
    }

    private static void removeHook(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException shuttingDown) {
            // The hook is running, and stops all processes.
        }
    }

    private ChaosResult run(Chaos chaos, NetworkFaults network, @Nullable Set<Fault> named) {
        ChaosResult result = switch (mode) {
            case RANDOM -> runRandom(chaos, network, named);
            case STEPS -> chaos.steps(network);
            case REPLICAS -> chaos.replicas(seed(), rate());
        };
        String time = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss")
                .withZone(ZoneId.systemDefault())
                .format(Instant.now());
        Path file = (html == null ? Layout.here().state().resolve("chaos/" + time + ".html") : html).toAbsolutePath();
        Layout.write(file, chaos.page(result, Layout.command(arguments(result.seed()))));
        Terminal.OUT.printf("%nThe page of this run: %s%n", file);
        return result;
    }

    private ChaosResult runRandom(Chaos chaos, NetworkFaults network, @Nullable Set<Fault> named) {
        return chaos.run(
                named,
                network,
                seed(),
                Duration.ofMillis((long) (minutes * 60_000)),
                rate(),
                Duration.ofMillis((long) (every * 1_000)),
                providerFaults);
    }

    private int rate() {
        return Objects.requireNonNullElse(rate, mode == Mode.REPLICAS ? ReplicaKills.DEFAULT_RATE : 20);
    }

    private long seed() {
        return seed == null ? ThreadLocalRandom.current().nextLong(1_000_000) : seed;
    }
}
