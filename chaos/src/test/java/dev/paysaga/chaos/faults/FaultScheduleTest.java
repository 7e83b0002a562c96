package dev.paysaga.chaos.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.processes.Databases;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultScheduleTest {

    private static final Duration LENGTH = Duration.ofMinutes(30);
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final List<String> PROCESSES =
            List.of("order", "account", "kafka", "registry", "order-db", "account-db");

    @Test
    void the_same_seed_gives_the_same_faults() {
        assertThat(schedule(7)).isEqualTo(schedule(7)).isNotEqualTo(schedule(8));
    }

    @Test
    void faults_start_at_the_interval_and_end_before_the_load() {
        List<ScheduledFault> schedule = schedule(3);

        assertThat(schedule).isSortedAccordingTo(Comparator.comparing(ScheduledFault::at));
        assertThat(schedule).allSatisfy(fault -> {
            assertThat(fault.at().toSeconds() % INTERVAL.toSeconds()).isZero();
            assertThat(fault.at().plus(fault.lasting())).isLessThanOrEqualTo(LENGTH);
        });
    }

    @Test
    void three_minutes_have_every_kind_of_fault() {
        assertThat(FaultSchedule.of(5, Duration.ofMinutes(3), INTERVAL, targets()))
                .extracting(ScheduledFault::fault)
                .containsAll(targets().keySet());
    }

    @Test
    void half_an_hour_has_each_kind_of_fault_for_each_target() {
        Map<Fault, List<ScheduledFault>> byFault =
                schedule(11).stream().collect(Collectors.groupingBy(ScheduledFault::fault));

        targets()
                .forEach((fault, possible) -> assertThat(byFault.get(fault))
                        .extracting(ScheduledFault::target)
                        .containsAll(possible));
    }

    @Test
    void a_target_has_time_to_recover_before_its_next_fault() {
        Map<String, List<ScheduledFault>> byTarget =
                schedule(13).stream().collect(Collectors.groupingBy(ScheduledFault::target));

        byTarget.values().forEach(hits -> {
            for (int hit = 1; hit < hits.size(); hit++) {
                ScheduledFault before = hits.get(hit - 1);
                assertThat(hits.get(hit).at())
                        .isGreaterThanOrEqualTo(
                                before.at().plus(before.lasting()).plusSeconds(20));
            }
        });
    }

    @Test
    void a_kind_without_targets_does_not_occur() {
        Map<Fault, List<String>> targets = targets();
        targets.put(Fault.KILL, List.of());

        assertThat(FaultSchedule.of(5, LENGTH, INTERVAL, targets))
                .isNotEmpty()
                .noneMatch(fault -> fault.fault() == Fault.KILL);
    }

    @Test
    void a_seed_without_standbys_keeps_its_released_schedule() {
        assertThat(schedule(7).getLast())
                .isEqualTo(new ScheduledFault(
                        Duration.ofSeconds(1790), Fault.PARTITION, "order", Duration.ofMillis(10000)));
    }

    @Test
    void with_standbys_ten_minutes_fail_over_every_database() {
        List<String> databases = Databases.ALL.stream().map(Databases::primary).toList();
        Map<Fault, List<String>> targets = targets();
        targets.put(Fault.LAG, databases);
        targets.put(Fault.FAILOVER, databases);

        for (int seed = 0; seed < 1_000; seed++) {
            assertThat(FaultSchedule.of(seed, Duration.ofMinutes(10), INTERVAL, targets))
                    .as("seed %d", seed)
                    .filteredOn(fault -> fault.fault() == Fault.FAILOVER)
                    .extracting(ScheduledFault::target)
                    .containsAll(databases);
        }
    }

    /** The hashes were recorded before {@code --faults} existed. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            # seed, standbys, faults, hash
            1, false, 175, 1405220218
            7, false, 176, -1205599109
            123456, false, 175, -158057789
            1, true, 176, -928119029
            7, true, 177, 162292613
            123456, true, 175, 196297892
            """)
    void a_run_that_names_no_kinds_keeps_its_whole_schedule(long seed, boolean standbys, int faults, int hash) {
        List<String> lines = schedule(seed, LENGTH, Fault.defaults(), standbys).stream()
                .map(fault -> fault.at() + " " + fault.fault() + " " + fault.target() + " " + fault.lasting())
                .toList();

        assertThat(lines).hasSize(faults);
        assertThat(lines.hashCode()).isEqualTo(hash);
    }

    @Test
    void four_minutes_have_each_named_permanent_kind_and_no_other() {
        Set<Fault> permanent = EnumSet.complementOf(EnumSet.copyOf(Fault.defaults()));

        for (int seed = 0; seed < 1_000; seed++) {
            assertThat(schedule(seed, Duration.ofMinutes(4), permanent, false))
                    .as("seed %d", seed)
                    .extracting(ScheduledFault::fault)
                    .hasSameElementsAs(permanent);
        }
    }

    @Test
    void records_are_deleted_only_under_load_and_while_broker_and_services_have_no_other_fault() {
        List<ScheduledFault> schedule = schedule(5, LENGTH, EnumSet.allOf(Fault.class), false);

        assertThat(schedule)
                .filteredOn(fault -> fault.fault().needsUnreadRecords())
                .isNotEmpty()
                .allSatisfy(deletion -> {
                    assertThat(deletion.at()).isLessThanOrEqualTo(LENGTH.minusSeconds(40));
                    assertThat(schedule)
                            .filteredOn(other -> !other.equals(deletion) && overlap(other, deletion))
                            .extracting(ScheduledFault::target)
                            .doesNotContain("kafka")
                            .doesNotContainAnyElementsOf(
                                    TargetTopic.named(deletion.target()).services());
                });
    }

    private static boolean overlap(ScheduledFault one, ScheduledFault other) {
        return one.at().compareTo(other.at().plus(other.lasting())) <= 0
                && other.at().compareTo(one.at().plus(one.lasting())) <= 0;
    }

    private static List<ScheduledFault> schedule(long seed, Duration length, Set<Fault> kinds, boolean standbys) {
        return FaultSchedule.of(
                seed, length, INTERVAL, FaultInjector.targets(kinds, PROCESSES, new StubNetwork(), standbys));
    }

    private static List<ScheduledFault> schedule(long seed) {
        return FaultSchedule.of(seed, LENGTH, INTERVAL, targets());
    }

    private static Map<Fault, List<String>> targets() {
        var targets = new EnumMap<Fault, List<String>>(Fault.class);
        for (Fault fault : Fault.defaults()) {
            targets.put(fault, PROCESSES);
        }
        targets.remove(Fault.LAG);
        targets.remove(Fault.FAILOVER);
        return targets;
    }
}
