package dev.paysaga.testkit;

import java.util.List;
import java.util.UUID;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Holds each new step of an application inside its commit, with deferred triggers on {@code inbox} and {@code outbox}.
 *
 * <p>A step must have the same name when it runs again. A handled event has its id. A request or job may choose other ids and keys
 * each time, so its step is named after the event's type and the number of such events so far.
 */
final class HeldCommits {

    /** A held transaction cannot write to a table that others see, so it shows its step as its {@code application_name}. */
    private static final String INSTALL = """
            drop function if exists crash_test_hold() cascade;
            drop table if exists crash_test_steps;
            create table crash_test_steps (name text primary key);
            create function crash_test_hold() returns trigger language plpgsql set search_path from current as $$
            declare
                step text;
            begin
                if tg_argv[0] = 'inbox' then
                    step := 'handle ' || new.event_id;
                elsif coalesce(current_setting('crash_test.has_step', true), '') = '' then
                    select 'publish ' || count(*) || ' ' || right(regexp_replace(new.event_type, '[^ -~]', '?', 'g'), 40) into step
                    from outbox where event_type = new.event_type and tx <> new.tx;
                else
                    return null;
                end if;
                perform set_config('crash_test.has_step', 'yes', true);
                if not exists (select from crash_test_steps where name = step) then
                    perform set_config('application_name', 'held ' || step, true), pg_sleep(600);
                end if;
                return null;
            exception when query_canceled then
                return null;
            end $$;
            create constraint trigger crash_test after insert on inbox initially deferred
                for each row execute function crash_test_hold('inbox');
            create constraint trigger crash_test after insert on outbox initially deferred
                for each row execute function crash_test_hold('outbox');
            """;

    private static final String HELD =
            " from pg_stat_activity where datname = current_database() and application_name like 'held %'";

    private final JdbcOperations jdbc;
    private boolean installed;

    sealed interface Step {
        String name();
    }

    /** @param event its id in the inbox */
    record Handling(String name, UUID event) implements Step {}

    record Publishing(String name, String type) implements Step {}

    /** Connects as the application does, but beside its pool, which ends with each crash. */
    HeldCommits(ApplicationContext application) {
        JdbcConnectionDetails database = application
                .getBeanProvider(JdbcConnectionDetails.class)
                .getIfAvailable(() -> {
                    throw new IllegalStateException("The crash test needs the database in spring.datasource.url");
                });
        var connections = new DriverManagerDataSource(database.getJdbcUrl());
        connections.setUsername(database.getUsername());
        connections.setPassword(database.getPassword());
        jdbc = new JdbcTemplate(connections);
        if (!database.getJdbcUrl().startsWith("jdbc:postgresql:")
                || jdbc.queryForList("select where to_regclass('inbox') is not null")
                        .isEmpty()) {
            throw new IllegalStateException("The crash test found no table inbox at " + database.getJdbcUrl()
                    + ". It needs saga-messaging on PostgreSQL: start the application with TestServers.properties");
        }
    }

    JdbcOperations jdbc() {
        return jdbc;
    }

    void install() {
        jdbc.execute(INSTALL);
        installed = true;
    }

    List<Step> held() {
        return jdbc.query("select distinct substr(application_name, 6)" + HELD, (row, number) -> {
            String name = row.getString(1);
            String[] words = name.split(" ", 3);
            return words[0].equals("handle")
                    ? new Handling(name, UUID.fromString(words[1]))
                    : new Publishing(name, words[2]);
        });
    }

    /** Ends the held transactions without a commit, and returns whether there were any. */
    boolean terminate() {
        return !jdbc.queryForList("select pg_terminate_backend(pid)" + HELD).isEmpty();
    }

    /** These steps are not held again. */
    void allow(List<Step> steps) {
        steps.forEach(
                step -> jdbc.update("insert into crash_test_steps values (?) on conflict do nothing", step.name()));
    }

    /** Lets the held transactions commit that only publish. */
    void releasePublishers() {
        jdbc.queryForList("select pg_cancel_backend(pid)" + HELD + " and application_name like 'held publish %'");
    }

    static List<String> parkedEvents(JdbcOperations jdbc) {
        return jdbc.query("""
                select format('%s of %s with the key %s: %s', coalesce(event_type, 'a record'), topic, key, reason)
                from parked_events where closed_at is null order by parked_at
                """, (row, number) -> row.getString(1));
    }

    /** The function is emptied first, because a handler that hangs prevents the triggers' removal. */
    void remove() {
        if (installed) {
            jdbc.execute(
                    "create or replace function crash_test_hold() returns trigger language plpgsql as 'begin return null; end'");
            terminate();
            jdbc.execute("""
                    do $$ begin
                        set local lock_timeout = '5s';
                        drop function crash_test_hold() cascade;
                        drop table crash_test_steps;
                    exception when lock_not_available or deadlock_detected then
                        null;
                    end $$""");
        }
    }
}
