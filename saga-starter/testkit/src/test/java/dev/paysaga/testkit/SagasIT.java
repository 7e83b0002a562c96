package dev.paysaga.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.saga.deadline.Deadlines;
import dev.paysaga.saga.inbox.EventHandler;
import dev.paysaga.saga.outbox.EventPublisher;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.support.TransactionOperations;

/** The example {@code trips} tests applications in separate jars, with JPA and planted faults. */
final class SagasIT {

    @AutoClose
    private static final Applications APPLICATIONS = Applications.of(Office.class, Printer.class);

    record Print(String text) {}

    record Reminder(int left) {}

    @EnableAutoConfiguration
    record Office(EventPublisher events, Deadlines deadlines, TransactionOperations transaction) {

        /** It ignores its arguments. */
        public static void main(String[] ignored) {
            new SpringApplicationBuilder(Office.class)
                    .properties("spring.application.name=office", "saga.produces=jobs", "spring.flyway.url=jdbc:none")
                    .run();
        }

        void print(String key, String text) {
            transaction.executeWithoutResult(status -> events.publish("jobs", key, new Print(text)));
        }

        void remind(int times) {
            transaction.executeWithoutResult(
                    status -> deadlines.schedule("jobs", "a", "reminder", Duration.ofDays(1), new Reminder(times - 1)));
        }

        @EventHandler(topic = "jobs")
        void on(Reminder reminder) {
            if (reminder.left() != 0) {
                remind(reminder.left());
            }
        }
    }

    @EnableAutoConfiguration
    @EnableScheduling
    record Printer(JdbcOperations jdbc) implements ApplicationRunner {

        static final AtomicInteger JOB_RUNS = new AtomicInteger();

        public static void main(String[] arguments) {
            new SpringApplicationBuilder(Printer.class)
                    .properties("spring.application.name=printer")
                    .run(arguments);
        }

        @Override
        public void run(ApplicationArguments arguments) {
            jdbc.execute("""
                    create schema "Paper";
                    create table "Paper".tray (id int generated always as identity primary key, sheets int, sides int generated always as (2 * sheets) stored);
                    create table page (number serial, tray int references "Paper".tray, text text);
                    insert into "Paper".tray (sheets) values (10);
                    insert into page (tray, text) values (1, 'cover')
                    """);
        }

        @Scheduled(fixedRate = 1)
        void job() {
            JOB_RUNS.incrementAndGet();
        }

        @EventHandler(topic = "jobs")
        void on(Print print) throws IOException {
            if (print.text().equals("jam")) {
                throw new IllegalStateException("paper jam");
            }
            if (print.text().equals("back")
                    && jdbc.queryForList("select from page where text = 'front'")
                            .isEmpty()) {
                throw new IOException("the front is missing");
            }
            jdbc.update("update \"Paper\".tray set sheets = sheets - 1");
            jdbc.update("insert into page (tray, text) values (1, ?)", print.text());
        }
    }

    private final List<String> printed = new ArrayList<>();

    @Test
    void each_order_that_the_keys_allow_runs_once_on_the_initial_rows() {
        Sagas.Coverage coverage = Sagas.inEveryOrder(APPLICATIONS, print("a:1", "a:2", "b:3"), saga -> {
            record(saga);
            assertThat(saga.jdbc(Printer.class)
                            .sql("select sides from \"Paper\".tray")
                            .query(Integer.class)
                            .single())
                    .isEqualTo(14);
            assertThat(saga.events("Print"))
                    .containsExactly(Map.of("text", "1"), Map.of("text", "2"), Map.of("text", "3"));
        });

        assertThat(printed).containsExactlyInAnyOrder("cover 1 2 3", "cover 1 3 2", "cover 3 1 2");
        assertThat(coverage).isEqualTo(new Sagas.Coverage(true, 3, "Complete: ran all 3 orders."));
        assertThat(Printer.JOB_RUNS).hasValue(0);
    }

    @Test
    void the_inbox_gets_each_event_twice() {
        var duplicates = new ArrayList<Double>();
        ThrowingConsumer<RunningApplications> count = saga -> duplicates.add(saga.context(Printer.class)
                .getBean(MeterRegistry.class)
                .get("paysaga.inbox.events")
                .tag("outcome", "duplicate")
                .counter()
                .count());

        Sagas.inOrder("", APPLICATIONS, count.andThen(print("a:1", "b:2"))::accept, count);

        assertThat(duplicates.getLast() - duplicates.getFirst()).isEqualTo(2);
    }

    @Test
    void a_saga_with_more_orders_than_the_limit_is_sampled() {
        System.setProperty("saga.test.orders", "4");
        try {
            Sagas.Coverage coverage = Sagas.inEveryOrder(APPLICATIONS, print("a:1", "b:2", "c:3"), this::record);

            assertThat(coverage.complete()).isFalse();
            assertThat(coverage.summary())
                    .startsWith("Sampled: ran 4 orders systematically and 4 at random, with the seed 1.");
            assertThat(printed).hasSize(8);
        } finally {
            System.clearProperty("saga.test.orders");
        }
    }

    @Test
    void an_order_can_name_one_of_several_events_of_a_type() {
        Sagas.inOrder("printer Print #3, printer Print #2", APPLICATIONS, print("a:1", "b:2", "c:3"), this::record);

        assertThat(printed).containsExactly("cover 3 2 1");
    }

    @Test
    void an_impossible_order_fails_the_test() {
        assertThatThrownBy(() -> Sagas.inOrder("printer Print #2", APPLICATIONS, print("a:1", "a:2"), this::record))
                .hasMessageStartingWith("Step 1 cannot be \"printer Print #2\". Possible steps: [printer Print]");
    }

    @Test
    void a_parked_event_fails_the_test_with_the_timeline() {
        assertThatThrownBy(() -> Sagas.inEveryOrder(APPLICATIONS, print("a:jam"), this::record))
                .hasMessageContainingAll("An event is parked in printer", "paper jam")
                .hasMessageEndingWith("""
                             office   publishes  Print  jobs  a  text="jam"
                          1. printer  parks      Print  jobs  a

                        Repeat it with Sagas.inOrder("printer Print", applications, stimulus, outcome)""");
    }

    @Test
    void an_event_that_fails_temporarily_is_delivered_again_after_others() {
        Sagas.inEveryOrder(APPLICATIONS, print("a:back", "b:front"), this::record);

        assertThat(printed).containsExactly("cover front back", "cover front back");
    }

    @Test
    void an_event_that_never_succeeds_fails_the_test() {
        assertThatThrownBy(() -> Sagas.inEveryOrder(APPLICATIONS, print("a:back", "a:front"), this::record))
                .hasMessageContainingAll("printer keeps failing on Print", "the front is missing");
    }

    @Test
    void a_stimulus_without_a_step_fails_the_test() {
        assertThatThrownBy(() -> Sagas.inEveryOrder(APPLICATIONS, print(), this::record))
                .hasMessageContaining("has no step");
    }

    @Test
    void a_deadline_that_schedules_itself_again_fires_each_time() {
        Sagas.Coverage coverage = Sagas.inEveryOrder(
                APPLICATIONS,
                saga -> saga.bean(Office.class).remind(5),
                saga -> assertThat(saga.events("Reminder")).hasSize(5));

        assertThat(coverage.complete()).isTrue();
    }

    @Test
    void a_saga_without_an_end_fails_the_test() {
        assertThatThrownBy(() -> Sagas.inEveryOrder(
                        APPLICATIONS, saga -> saga.bean(Office.class).remind(0), this::record))
                .hasMessageStartingWith("The saga has not ended after 500 steps.");
    }

    /** @param jobs each as key:text */
    private static ThrowingConsumer<RunningApplications> print(String... jobs) {
        return saga -> Stream.of(jobs)
                .map(job -> job.split(":"))
                .forEach(job -> saga.bean(Office.class).print(job[0], job[1]));
    }

    private void record(RunningApplications saga) {
        printed.add(saga.jdbc(Printer.class)
                .sql("select string_agg(text, ' ' order by number) from page")
                .query(String.class)
                .single());
    }
}
