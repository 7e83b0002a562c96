package dev.paysaga.saga.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class JsonFormatTest {
    private static final ZonedDateTime HELSINKI = ZonedDateTime.parse("2027-01-01T00:30+02:00[Europe/Helsinki]");

    sealed interface Untyped {
        record Leaf(int value) implements Untyped {}
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    sealed interface Typed {
        record Visit(ZonedDateTime at) implements Typed {}
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    sealed interface TypedWithUntyped {
        record Node(Untyped by) implements TypedWithUntyped {}
    }

    static final class NoCreator {
        private NoCreator(int first, int second) {}

        NoCreator(long first, String second) {
            this((int) first, second.length());
        }

        NoCreator(String first, long second) {
            this(second, first);
        }
    }

    record Times(
            OffsetDateTime offset,
            ZonedDateTime zoned,
            Optional<ZonedDateTime> optional,
            Map<String, List<ZonedDateTime>> nested,
            Typed polymorphic,
            String text,
            BigDecimal number) {}

    record At(ZonedDateTime at) {}

    record AtInstant(Instant at) {}

    record Tree(UUID id, Set<Tree> children, Object any, Map<String, ?> more, byte[] bytes, Thread.State state) {}

    record AnnotatedField(
            @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME) Untyped one,
            @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME) List<Untyped> many) {}

    record Direct(Untyped bad) {}

    record InOptional(Optional<Direct> some) {}

    record InMap(Map<String, Untyped[]> bad) {}

    record InSubtype(TypedWithUntyped content) {}

    record Stream(InputStream bad) {}

    record WithoutCreator(NoCreator bad) {}

    record WithKey(Map<At, String> bad) {}

    @Test
    void times_in_every_zone_are_read_back_equal() {
        var random = new Random(48);
        for (String zone : ZoneId.getAvailableZoneIds().stream().sorted().toList()) {
            var time = Instant.ofEpochSecond(random.nextLong(4_000_000_000L), random.nextInt(1_000_000_000))
                    .atZone(ZoneId.of(zone));
            var event = new Times(
                    time.toOffsetDateTime(),
                    time,
                    Optional.of(HELSINKI),
                    Map.of("a/b~", List.of(time.withFixedOffsetZone(), time)),
                    new Typed.Visit(time),
                    time.toString(),
                    BigDecimal.valueOf(random.nextLong(), random.nextInt(6)));

            assertThat(JsonFormat.copy(event, Times.class)).isEqualTo(event);
        }
    }

    @Test
    void a_consumer_may_read_a_zoned_time_as_an_instant() {
        assertThat(JsonFormat.copy(new At(HELSINKI), AtInstant.class)).isEqualTo(new AtInstant(HELSINKI.toInstant()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "[]", "{\"/at\": 1}", "{\"/at\": \"Mars/Olympus\"}"})
    void with_unusable_zones_a_time_keeps_its_offset(String header) {
        byte[] value = "{\"at\": \"2027-01-01T00:30:00+02:00\"}".getBytes(UTF_8);

        assertThat(JsonFormat.read(value, header, At.class)).isEqualTo(new At(HELSINKI.withFixedOffsetZone()));
    }

    @ParameterizedTest
    @ValueSource(classes = {Times.class, Tree.class, AnnotatedField.class})
    void readable_types_are_accepted(Class<?> type) {
        assertThat(JsonFormat.unreadableParts(type)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                Direct.class,
                InOptional.class,
                InMap.class,
                InSubtype.class,
                Stream.class,
                WithoutCreator.class,
                WithKey.class
            })
    void an_unreadable_field_is_found_at_any_depth(Class<?> type) {
        assertThat(JsonFormat.unreadableParts(type)).singleElement().asString().startsWith(type.getSimpleName());
    }

    record Reserved(
            String guestName,
            @JsonAlias("room") String roomNo,
            @Nullable String wish) {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # value                                           | refusal
            {"guestName": "Ada", "roomNo": "1"}               |
            {"guestName": "Ada", "room": "1", "floor": 2}     |
            {"guestName": null, "roomNo": "1", "floor": 2}    |
            {"roomNo": "1"}                                   |
            {"guest": "Ada", "roomNo": "1"}                   | lacks [guestName] of Reserved, and has [guest]
            {"car": "van"}                                    | lacks [guestName, roomNo] of Reserved, and has [car]
            """)
    void a_renamed_field_or_another_record_does_not_become_null(String value, @Nullable String refusal) {
        var reading = assertThatCode(() -> JsonFormat.read(value.getBytes(StandardCharsets.UTF_8), Reserved.class));

        if (refusal == null) {
            reading.doesNotThrowAnyException();
        } else {
            reading.hasMessageContaining(refusal);
        }
    }
}
