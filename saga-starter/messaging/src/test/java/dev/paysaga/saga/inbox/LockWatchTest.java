package dev.paysaga.saga.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LockWatchTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            true  | select * from hotel where id = ? for update
            true  | select h1_0.id from hotel h1_0 where h1_0.id=? for no key update of h1_0
            true  | "SELECT 1 FROM hotel FOR\tSHARE"
            true  | select from hotel for key share
            true  | select pg_advisory_xact_lock(?)
            true  | select pg_catalog.pg_try_advisory_lock(1)
            true  | lock hotel
            true  | set local lock_timeout = 5; LOCK hotel in share mode
            true  | /* rooms */ lock table hotel
            false | select lock from door
            false | update hotel set waits_for = 1, share = 2
            false | insert into hotel values (?) on conflict (id) do update set rooms = 1
            false | select substring(name for 3), for_update from hotel
            """)
    void a_statement_asks_for_a_lock(boolean locks, String sql) {
        assertThat(LockWatch.locks(sql)).isEqualTo(locks);
    }
}
