package dev.paysaga.chaos.faults;

import dev.paysaga.cli.processes.Databases;
import java.sql.SQLException;

/**
 * Simulates a full disk: a trigger raises PostgreSQL's error for it (SQLSTATE 53100, {@code disk_full}) for each new outbox row. Filling a
 * real disk needs a separate file system, and so root. PostgreSQL stops if it cannot write its log, which {@link Fault#KILL} covers.
 */
final class FullDisk {

    private static final String FILL = """
            set lock_timeout = '5s';
            create or replace function chaos_full_disk() returns trigger language plpgsql as $$
            begin
                raise exception 'could not extend file "base/5/16999": No space left on device'
                    using errcode = 'disk_full', hint = 'Check free disk space.';
            end $$;
            create or replace trigger chaos_full_disk before insert on outbox
                for each statement execute function chaos_full_disk();
            """;

    private static final String CLEAN = """
            set lock_timeout = '5s';
            drop trigger if exists chaos_full_disk on outbox;
            drop function if exists chaos_full_disk();
            """;

    private FullDisk() {}

    static void fill(Databases databases, String service) throws SQLException {
        databases.execute(service, FILL);
    }

    /** Removes the trigger, if it exists. */
    static void clean(Databases databases, String service) throws SQLException {
        databases.execute(service, CLEAN);
    }
}
