package dev.paysaga.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.text.NumberFormat;
import java.util.Currency;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AmountsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            650                  | EUR | 6.50 EUR
            -123456              | EUR | -1,234.56 EUR
            1234                 | JPY | 1234 JPY
            1234                 | KWD | 1.234 KWD
            1234000              | KWD | 1,234.000 KWD
            7                    | XXX | 0.07 XXX
            7                    | abc | 0.07 abc
            9223372036854775807  | EUR | 92,233,720,368,547,758.07 EUR
            -9223372036854775808 | EUR | -92,233,720,368,547,758.08 EUR
            """)
    void an_amount_is_written_with_the_decimals_of_its_currency(long minorUnits, String currency, String text) {
        assertThat(Amounts.format(minorUnits, currency)).isEqualTo(text);
        assertThat(Amounts.parse(text, currency)).isEqualTo(minorUnits);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            6,50             | EUR | 650
            6.50             | EUR | 650
            6,5              | EUR | 650
            6                | EUR | 600
            ,50              | EUR | 50
            0,500            | EUR | 50
            1.234,56         | EUR | 123456
            1'234.56         | CHF | 123456
            1 234,56         | EUR | 123456
            1 234            | EUR | 123400
            1.234.567        | JPY | 1234567
            12,34,567.89     | INR | 123456789
            1.234,567        | KWD | 1234567
            " +6.50 eur "    | EUR | 650
            EUR -6,50        | EUR | -650
            -€6.50           | EUR | -650
            −6,50\u00a0€     | EUR | -650
            \u200e6.50\u200b | EUR | 650
            """)
    void an_amount_is_read_as_it_was_meant(String typed, String currency, long minorUnits) {
        assertThat(Amounts.parse(typed, currency)).isEqualTo(minorUnits);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1,234                | EUR | can mean 1.234 EUR or 1234.00 EUR
            -1.000 EUR           | EUR | can mean -1.00 EUR or -1000.00 EUR
            1,234                | KWD | can mean 1.234 KWD or 1234.000 KWD
            10.000               | JPY | can mean 10 JPY or 10000 JPY
            0.001                | EUR | too many decimals: EUR has 2
            6,50                 | JPY | too many decimals: JPY has 0
            92233720368547758.08 | EUR | too large
            ' '                  | EUR | missing
            """)
    void a_refusal_names_the_cause(String typed, String currency, String cause) {
        assertThatThrownBy(() -> Amounts.parse(typed, currency))
                .isInstanceOf(NumberFormatException.class)
                .hasMessageContaining(cause);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "6 50",
                "6'50",
                "6€50",
                "6 EUR 50",
                "6,5,0",
                "1,234,56",
                "1,23,456,78",
                "12,34.56",
                "1.234 567",
                "6.",
                "1e3",
                "--6",
                "6-",
                "-",
                "EUR",
                "6 USD",
                "$6",
                "6²",
                "six"
            })
    void no_character_is_dropped_to_make_a_number(String typed) {
        assertThatThrownBy(() -> Amounts.parse(typed, "EUR"))
                .hasMessage(typed + " is not an amount in EUR. Enter it like 6.50 EUR.");
    }

    @Test
    void every_formatted_amount_of_every_currency_is_read_back() {
        for (Currency currency : Currency.getAvailableCurrencies()) {
            String code = currency.getCurrencyCode();
            Random random = new Random(code.hashCode());
            for (int shift = 0; shift < Long.SIZE; shift++) {
                long amount = random.nextLong() >> shift;
                assertThat(Amounts.parse(Amounts.format(amount, code), code))
                        .as(code)
                        .isEqualTo(amount);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"en-US", "de-DE", "de-CH", "de-AT", "fr-FR", "sv-SE", "pt-BR", "he-IL"})
    void the_number_format_of_a_locale_is_read_exactly(String locale) {
        NumberFormat format = NumberFormat.getNumberInstance(Locale.forLanguageTag(locale));
        format.setMinimumFractionDigits(2);
        Random random = new Random(1);
        for (int i = 0; i < 1000; i++) {
            long amount = random.nextLong() >> random.nextInt(Long.SIZE);
            String typed = format.format(Amounts.majorUnits(amount, "EUR"));
            assertThat(Amounts.parse(typed, "EUR")).as(typed).isEqualTo(amount);
        }
    }
}
