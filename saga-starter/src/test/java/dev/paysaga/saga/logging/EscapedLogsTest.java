package dev.paysaga.saga.logging;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.LoggerFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
final class EscapedLogsTest {

    private static final String CONTROLS = new String(new int[] {0x1B, 7, 0x7F, 0x9B, 0x202E}, 0, 5);

    static final class Empty {}

    @Test
    void no_message_and_no_exception_controls_the_terminal_or_forges_a_line(CapturedOutput output) {
        LoggingSystem.get(getClass().getClassLoader()).cleanUp();
        new SpringApplicationBuilder(Empty.class)
                .web(WebApplicationType.NONE)
                .run()
                .close();
        String text = "key" + CONTROLS + "\n2027-01-05T00:00:00.000Z ERROR forged";

        LoggerFactory.getLogger("any.library")
                .error("Refused " + text, new IllegalStateException(text, new Error(text)));

        assertThat(output.getAll())
                .contains(
                        "Refused key\\u001B\\u0007\\u007F\\u009B\\u202E\\u000A2027",
                        "Caused by: java.lang.Error: key\\u001B")
                .contains("\tat " + getClass().getName())
                .doesNotContain("\n2027-01-05")
                .doesNotContainPattern("[" + CONTROLS + "]");
    }
}
