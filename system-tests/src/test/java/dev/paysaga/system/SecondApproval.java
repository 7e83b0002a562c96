package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Proposes and approves an opening balance on the command line, which differs between a server and the local stack. */
final class SecondApproval {

    /** The setting that account-service needs for this. */
    static final String LIMIT = "SAGA_OPS_APPROVALLIMITS_EUR=100.00";

    private SecondApproval() {}

    /** @param source a name that no source has yet */
    static void assertRequired(CommandLine paysaga, String source) {
        String proposed = run(
                paysaga,
                "./paysaga sources create %s --currency EUR --start %s --opening 500.00 --account-number %1$s --as alice"
                        .formatted(
                                source,
                                YearMonth.now(ZoneOffset.UTC).minusMonths(1).atDay(1)));
        Matcher advice = Pattern.compile("(work-orders approve \\S+ --as) NAME").matcher(proposed);
        assertThat(advice.find()).as(proposed).isTrue();
        String approve = advice.group(1);

        assertThat(run(paysaga, "./paysaga work-orders list"))
                .containsPattern("OPENING_BALANCE_PROPOSED +awaits approval");
        assertThat(run(paysaga, "echo y | ./paysaga " + approve + " Alice")).contains("Another person must approve it");
        assertThat(run(paysaga, "echo n | ./paysaga " + approve + " bob")).contains("500.00 EUR", "Nothing was done");
        assertThat(run(paysaga, "./paysaga sources list")).containsPattern(source + " .* with 0.00 EUR");
        assertThat(run(paysaga, "echo y | ./paysaga " + approve + " bob")).contains("Approved and executed");
        assertThat(run(paysaga, "./paysaga sources list")).containsPattern(source + " .* with 500.00 EUR");
        assertThat(run(paysaga, "./paysaga open-items list")).contains("Open items: ");
    }

    private static String run(CommandLine paysaga, String command) {
        return paysaga.program("bash", "-c", command).output();
    }
}
