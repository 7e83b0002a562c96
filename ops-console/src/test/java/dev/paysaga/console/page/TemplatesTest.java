package dev.paysaga.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The content security policy blocks inline scripts and styles, so templates must not hold any. */
class TemplatesTest {

    private static final Pattern INLINE = Pattern.compile(
            "\\$unsafe|<style|<script(?![^>]*src=)|\\s(style|on[a-z]+|hx-on[^=]*|hx-vals|hx-headers)=|js:|javascript:",
            Pattern.CASE_INSENSITIVE);

    static List<Path> templates() throws IOException {
        try (var files = Files.walk(Path.of("src/main/jte"))) {
            return files.filter(file -> file.toString().endsWith(".jte")).toList();
        }
    }

    @ParameterizedTest
    @MethodSource("templates")
    void a_template_has_nothing_inline(Path template) throws IOException {
        assertThat(INLINE.matcher(Files.readString(template)).results().map(found -> found.group()))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("templates")
    void no_template_explains_a_missing_right_by_tokens_and_scopes(Path template) throws IOException {
        assertThat(Files.readString(template)).doesNotContain("Your token", "money scope", "action needs the scope");
    }

    @ParameterizedTest
    @MethodSource("templates")
    void no_template_prints_a_refund_or_capture_number_that_may_be_a_code(Path template) throws IOException {
        assertThat(Files.readString(template)).doesNotContainPattern("\\$\\{[\\w.]*(refund|capture)No\\(\\)}");
    }

    @ParameterizedTest
    @MethodSource("templates")
    void every_address_begins_with_the_context_path(Path template) throws IOException {
        assertThat(Files.readString(template))
                .doesNotContainPattern(
                        "(href|src|action|hx-get)=\"(?!#|\\$\\{trace\\.url|[^\"]*frame\\.(root|resource|csv)\\()");
    }
}
