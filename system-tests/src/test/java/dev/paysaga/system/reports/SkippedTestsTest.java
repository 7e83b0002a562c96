package dev.paysaga.system.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.xml.stream.XMLStreamException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SkippedTestsTest {

    /** As Surefire 3.6 reports a disabled test and a failed assumption. */
    private static final String REPORT = """
            <testsuite name="p.ShopIT" time="0.4" tests="3" skipped="2">
              <testcase name="runs" classname="p.ShopIT" time="0.1">
                <system-out><![CDATA[<skipped/>]]></system-out>
              </testcase>
              <testcase name="disabled(int)" classname="p.ShopIT" time="0.0"><skipped message="no browser"/></testcase>
              <testcase name="aborted(int)[2]" classname="p.ShopIT$Inner" time="0.0">
                <skipped type="TestAbortedException"><![CDATA[Assumption failed: no jq
                at org.junit]]></skipped>
              </testcase>
            </testsuite>
            """;

    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            OtherIT a reason                | true  | true
            ShopIT a reason                 | false | false
            ShopIT                          | true  | true
            '# ShopIT a comment'            | true  | true
            ShopIT#disabled a reason        | false | true
            ShopIT#aborted   another reason | true  | false
            """)
    void a_skipped_test_must_be_listed_with_a_reason(String entry, boolean disabled, boolean aborted)
            throws IOException, XMLStreamException {
        write(".ci/allowed-skips.txt", entry + "\n");
        write("shop/nested/target/failsafe-reports/TEST-p.ShopIT.xml", REPORT);

        String problems = String.join("\n", SkippedTests.problems(root));

        assertThat(problems.contains("ShopIT#disabled was skipped (no browser)"))
                .isEqualTo(disabled);
        assertThat(problems.contains("ShopIT#aborted was skipped (Assumption failed: no jq)"))
                .isEqualTo(aborted);
        assertThat(problems).doesNotContain("#runs");
    }

    @Test
    void a_build_without_reports_fails() throws IOException, XMLStreamException {
        write("tests/target/releases/shop/target/surefire-reports/TEST-p.ShopIT.xml", REPORT);

        assertThat(SkippedTests.problems(root)).singleElement().asString().startsWith("There is no test report");
    }

    private void write(String file, String text) throws IOException {
        Path path = root.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }
}
