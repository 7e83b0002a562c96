package dev.paysaga.saga;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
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
    void a_hundred_thousand_blanks_take_no_longer_than_their_length() {
        String blanks = " ".repeat(100_000);

        assertThat(Names.normalized("a" + blanks + "b")).hasSize(100_002);
        assertThat(Names.normalized("\u200D".repeat(100_000) + "b")).isEqualTo("b");
    }
}
