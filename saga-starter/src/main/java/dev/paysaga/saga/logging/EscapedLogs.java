package dev.paysaga.saga.logging;

import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.pattern.MessageConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import dev.paysaga.wire.internal.ControlCharacters;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.logging.logback.ExtendedWhitespaceThrowableProxyConverter;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

/** Has Logback escape the control characters in every message and stack trace, whichever library logs it. */
public final class EscapedLogs implements EnvironmentPostProcessor {

    private static final String EXCEPTION_WORD = "escapedEx";

    /** Its reports about a failed start have several lines, and quote only the configuration. */
    private static final String SPRING_BOOT = "org.springframework.boot.";

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        if (ClassUtils.isPresent(
                "ch.qos.logback.classic.PatternLayout", getClass().getClassLoader())) {
            Logback.register();
            environment
                    .getPropertySources()
                    .addLast(new MapPropertySource(
                            "paysagaEscapedLogs", Map.of("logging.exception-conversion-word", "%" + EXCEPTION_WORD)));
        }
    }

    /** Loaded only if Logback is present. */
    private static final class Logback {
        static void register() {
            for (String word : List.of("m", "msg", "message")) {
                PatternLayout.DEFAULT_CONVERTER_SUPPLIER_MAP.put(word, Message::new);
            }
            PatternLayout.DEFAULT_CONVERTER_SUPPLIER_MAP.put(EXCEPTION_WORD, StackTrace::new);
        }
    }

    private static final class Message extends MessageConverter {
        @Override
        public String convert(ILoggingEvent event) {
            String message = super.convert(event);
            return event.getLoggerName().startsWith(SPRING_BOOT) ? message : ControlCharacters.escape(message);
        }
    }

    /** The further lines of an exception's message are indented, like its frames. */
    private static final class StackTrace extends ExtendedWhitespaceThrowableProxyConverter {
        @Override
        protected String throwableProxyToString(IThrowableProxy throwable) {
            List<String> lines =
                    super.throwableProxyToString(throwable).strip().lines().toList();
            String further = lines.stream()
                    .skip(1)
                    .map(line -> (line.startsWith("\t") || line.startsWith("Caused by: ") ? "" : "\t")
                            + ControlCharacters.escape(line))
                    .collect(Collectors.joining(System.lineSeparator()));
            return "%n%s%n%s%n%n".formatted(ControlCharacters.escape(lines.getFirst()), further);
        }
    }
}
