package dev.paysaga.system.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.system.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * No code changes its database session beyond the end of a transaction. Behind a pooler in transaction mode, the change would apply to
 * another client. Exempt are the relay, which has sessions of its own, and the classes that guard against such changes.
 */
@Tag("rules")
final class SessionStateTest {

    private static final List<String> MODULES = List.of(
            "order-service",
            "inventory-service",
            "account-service",
            "notification-service",
            "ops-console",
            "saga-starter",
            "saga-starter/core",
            "saga-starter/messaging",
            "saga-starter/idempotency");

    /** The start of a string that continues no other one, or the end of another statement. */
    private static final String STATEMENT = "(?:(?<!\\+ )\"|\"\"\"\\s*|;\\s*)";

    private static final Pattern SESSION_STATE = Pattern.compile(String.join(
            "|",
            // The driver sends SET SESSION for these. Use "set transaction isolation level" inside the transaction.
            "\\.(?:setIsolationLevel\\w*|setTransactionIsolation)\\(",
            "\\bisolation\\s*=\\s*Isolation",
            "transaction-isolation|connection-init-sql|setConnectionInitSql|readOnlyMode=always",
            "\\.setPrepareThreshold\\((?!0\\))",
            // SET takes no parameters, unlike a fragment of an UPDATE.
            STATEMENT + "(?:set|SET) (?:(?i:session|role|time zone) |[a-z_.]+ (?:=|to|TO) (?![:?]))",
            STATEMENT + "(?:listen|LISTEN) \\w+[\";]",
            STATEMENT + "(?i:prepare \\w+[^\";]* as )",
            "(?i:set_config\\((?:[^()]|\\([^()]*\\))*,\\s*false\\))",
            "(?i:pg_(?:try_)?advisory_lock|\\b(?:currval|lastval|setseed)\\(|cursor with hold)",
            "(?i:create temp(?:orary)? table(?![^;]*on commit drop))"));

    @Test
    void the_services_and_the_starter_keep_no_session_state() throws IOException {
        var found = new ArrayList<String>();
        for (String module : MODULES) {
            try (Stream<Path> files = Files.walk(Repository.ROOT.resolve(module).resolve("src/main"))) {
                for (Path file : files.filter(SessionStateTest::isChecked).toList()) {
                    sessionState(Files.readString(file)).forEach(text -> found.add(file.getFileName() + ": " + text));
                }
            }
        }

        assertThat(found).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "template.setIsolationLevel(REPEATABLE_READ);",
                "@Transactional(isolation = Isolation.SERIALIZABLE)",
                "connection-init-sql: select 1",
                "statement.setPrepareThreshold(1);",
                "sql(\"set jit = off\")",
                "sql(\"\"\"\n    set search_path to other",
                "sql(\"set local jit = off; set role other\")",
                "sql(\"SET SESSION CHARACTERISTICS AS TRANSACTION READ ONLY\")",
                "sql(\"listen orders\")",
                "sql(\"prepare one (int) as select 1\")",
                "select set_config('jit', lower('OFF'), false)",
                "select pg_try_advisory_lock_shared(1)",
                "select currval('numbers')",
                "declare rows cursor with hold for select 1",
                "create temporary table work (n int);"
            })
    void the_rule_finds(String source) {
        assertThat(sessionState(source)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sql(\"set local jit = off\")",
                "sql(\"set transaction isolation level repeatable read, read only\")",
                "sql(\"update orders \" + \"set state = 1\")",
                "select set_config('jit', 'off', true), require_recovered(false)",
                "select pg_advisory_xact_lock(1)",
                "create temporary table work (n int) on commit drop;"
            })
    void the_rule_allows(String source) {
        assertThat(sessionState(source)).isEmpty();
    }

    private static boolean isChecked(Path file) {
        String path = file.toString();
        return path.matches(".*\\.(java|sql|yml)") && !path.matches(".*/saga/(relay/.*|datasource/Pooler\\w+\\.java)");
    }

    private static List<String> sessionState(String source) {
        return SESSION_STATE.matcher(source).results().map(MatchResult::group).toList();
    }
}
