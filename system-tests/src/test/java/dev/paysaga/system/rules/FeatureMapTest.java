package dev.paysaga.system.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each feature uses the features and tables that its {@code package-info.java} declares, and no others. */
final class FeatureMapTest {

    private static final String MIGRATIONS = "create table transfers (); create table lines ();";

    private final Map<String, String> sources = new HashMap<>(Map.of(
            "Main.java", "import shop.bank.Imports;",
            "ledger/package-info.java", "/** Posts transfers. <p>Owns: transfers */",
            "ledger/Postings.java", "sql(\"insert into transfers\"); // not from lines, and not shop.bank.Imports",
            "bank/package-info.java", "/**\n * Imports lines.\n *\n * <p>Uses: ledger\n *\n * <p>Owns: lines\n */",
            "bank/Imports.java", "import shop.ledger.Postings;"));

    @Test
    void the_code_follows_the_declarations() throws IOException {
        assertThat(FeatureMap.programs())
                .allSatisfy(
                        (module, map) -> assertThat(map.violations()).as(module).isEmpty());
    }

    @Test
    void a_program_that_follows_them_has_no_violation() {
        assertThat(violations()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ledger/domain/Rule.java  | import shop.bank.Imports;                              | ledger does not declare "Uses: bank", which ledger/domain/Rule.java needs
            ledger/domain/Rule.java  | int n = shop.bank.Imports.LIMIT;                       | ledger does not declare "Uses: bank"
            bank/Jobs.java           | import static shop.Main.NAME;                          | bank does not declare "Uses: the root package"
            bank/Imports.java        | class Imports {}                                       | bank no longer needs "Uses: ledger"
            bank/Matches.java        | sql("select 1 from lines join " + "transfers")         | bank does not declare "Reads: transfers"
            bank/Matches.java        | sql("delete from transfers")                           | bank does not declare "Writes: transfers"
            ledger/package-info.java | /** Posts transfers. */                                | no feature owns transfers
            ledger/package-info.java | /** Posts transfers. <p>Owns: transfers, lines */      | ledger owns lines, which
            ledger/package-info.java | /** Posts transfers. <p>Owns: transfers <p>Uses: bank */ | ledger is part of a cycle
            util/Text.java           | class Text {}                                          | util needs a package-info.java
            """)
    void a_difference_is_reported(String file, String source, String violation) {
        sources.put(file, source);

        assertThat(violations()).anySatisfy(found -> assertThat(found).startsWith(violation));
    }

    @Test
    void a_package_that_grows_too_large_is_reported() {
        IntStream.range(0, FeatureMap.MAX_ROOT_CLASSES).forEach(n -> sources.put("C" + n + ".java", ""));
        IntStream.range(0, FeatureMap.MAX_CLASSES).forEach(n -> sources.put("bank/C" + n + ".java", ""));

        assertThat(violations()).containsExactly("shop has more than 3 classes", "bank has more than 32 classes");
    }

    private List<String> violations() {
        return new FeatureMap("shop", sources, MIGRATIONS).violations();
    }
}
