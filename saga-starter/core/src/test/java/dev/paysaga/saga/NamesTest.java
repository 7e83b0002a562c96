package dev.paysaga.saga;

import static org.assertj.core.api.Assertions.assertThat;

import java.text.Normalizer;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which names are one name, and what cannot be a name. */
class NamesTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            blanks at the ends          | '  mug '               | mug
            a tab and a line end        | 'mug\t\r\n'            | mug
            no-break spaces at the ends | '\u00A0mug\u202F'      | mug
            a no-break space inside     | 'Earl\u00A0Grey'       | Earl Grey
            a zero-width space          | 'mu\u200Bg'            | mug
            a byte order mark           | '\uFEFFmug'            | mug
            a soft hyphen               | 'mu\u00ADg'            | mug
            marks of direction          | '\u202Amug\u202C\u200E'| mug
            a joiner beside Latin text  | 'mu\u200D\u200Cg\u200D'| mug
            a joiner behind a blank     | 'mug \u200D'           | mug
            separate accents            | 'Cafe\u0301 cre\u0300me' | Caf\u00E9 cr\u00E8me
            an accent kept apart        | 'Cafe\u200D\u0301'     | Caf\u00E9
            the Kelvin sign             | '\u212A\u200D1'        | K1
            """)
    void names_that_look_the_same_are_one(String what, String given, String name) {
        assertThat(Names.normalized(given)).isEqualTo(name);
        assertThat(Names.normalized(name)).isEqualTo(name);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MUSIC/CD/1234",
                "50%-off",
                "x;y",
                "a\\b",
                "..",
                "#1001",
                "SO 123",
                "n\u00B0110",
                "stra\u00DFe",
                "\u05E9\u05DC\u05D5\u05DD",
                "\u0645\u06CC\u200C\u062E\u0648\u0627\u0647\u0645", // a non-joiner that Persian needs
                "\uD83D\uDC68\u200D\uD83D\uDC69\u200D\uD83D\uDC67", // a family: three emoji and two joiners
                "\u2764\uFE0F"
            })
    void what_can_be_seen_stays(String name) {
        assertThat(Names.normalized(name)).isEqualTo(name);
        assertThat(Names.refusal(name)).isNull();
        assertThat(Names.reference(name)).isEqualTo(name);
    }

    @Test
    void length_counts_characters_and_not_code_units() {
        assertThat(Names.refusal("\uD83D\uDE00".repeat(64))).isNull();
        assertThat(Names.refusal(" " + "x".repeat(64) + " ")).isNull();
        assertThat(Names.refusal("\uD83D\uDE00".repeat(65)))
                .isEqualTo("must be at most 64 characters long, and has 65");
    }

    @Test
    void a_refusal_names_the_cause() {
        assertThat(Names.refusal(null)).isEqualTo("is required");
        assertThat(Names.refusal("")).isEqualTo("must have at least one visible character");
        assertThat(Names.refusal(" \u200B\u00A0")).isEqualTo("must have at least one visible character");
        assertThat(Names.refusal("a\nb")).isEqualTo("must not contain control characters, and has U+000A");
    }

    @ParameterizedTest(name = "{0} among {1} is {2}")
    @CsvSource({
        "'tea ', 'tea ',  'tea '",
        "'tea ', tea,     tea",
        "'tea ', cup,     tea",
        "tea,    'tea ',  tea",
        "'Cafe\u0301', 'Cafe\u0301',  'Cafe\u0301'",
        "'Cafe\u0301', 'Caf\u00E9',   'Caf\u00E9'",
    })
    void a_stored_name_is_found_as_it_was_given_first(String given, String stored, String found) {
        assertThat(Names.resolve(given, Set.of(stored)::contains)).isEqualTo(found);
        assertThat(Names.spellings(given)).contains(found);
    }

    @Test
    void a_reference_keeps_its_spelling_if_anything_can_be_stored_under_it() {
        assertThat(Names.reference("tea ")).isEqualTo("tea ");
        assertThat(Names.reference("tea\n")).isEqualTo("tea");
        assertThat(Names.reference("tea" + " ".repeat(64))).isEqualTo("tea");
        assertThat(Names.reference("x".repeat(65))).isNull();
        assertThat(Names.reference("a\tb")).isNull();
    }

    @Test
    void a_text_above_the_limit_is_refused_and_not_normalized() {
        String padded = " ".repeat(4096) + "e\u0301";

        assertThat(Names.normalized(padded.substring(2))).isEqualTo("\u00E9");
        assertThat(Names.normalized(padded)).isSameAs(padded);
        assertThat(Names.spellings(padded)).containsExactly(padded);
        assertThat(Names.reference(padded)).isNull();
        assertThat(Names.refusal(padded)).isEqualTo("must be at most 64 characters long, and has 4098");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\u200B"})
    void marks_are_sorted_only_if_they_can_be_part_of_a_name(String between) {
        String pair = "\u0301" + between + "\u0316";

        assertThat(Names.normalized("x" + pair.repeat(31))).isEqualTo("x" + "\u0316".repeat(31) + "\u0301".repeat(31));
        assertThat(Names.normalized("x" + pair.repeat(500))).isEqualTo("x" + "\u0301\u0316".repeat(500));
    }

    @Test
    void the_normal_form_of_any_text_is_final() {
        int[] alphabet = "ae \t\u00A0\u200B\u200C\u200D\u0301\u0316\u0344\u212A\u0645\uD83D\uDE00"
                .codePoints()
                .toArray();
        var random = new Random(1);
        for (int i = 0; i < 2000; i++) {
            String given = random.ints(random.nextInt(8), 0, alphabet.length)
                    .mapToObj(at -> Character.toString(alphabet[at]).repeat(1 + random.nextInt(1 << random.nextInt(9))))
                    .collect(Collectors.joining());

            String name = Names.normalized(given);

            assertThat(Names.normalized(name)).isEqualTo(name);
            assertThat(Names.refusal(name)).isEqualTo(Names.refusal(given));
            assertThat(Names.refusal(name) != null || Normalizer.isNormalized(name, Normalizer.Form.NFC))
                    .isTrue();
        }
    }
}
