package dev.paysaga.order.domain.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** Kinds of lines, metadata and the payment of a request. */
class BasketRequestTest {

    private static final String ORDER = """
            {"outTradeNo": "T-1", "currency": "EUR", "metadata": {"cart": "c-42"},
             "payment": {"method": "CARD", "returnUrl": "https://shop.example/done"},
             "lines": [{"sku": "tea", "quantity": 2, "unitPrice": 300, "description": "Green"},
                       {"sku": "sale", "quantity": 1, "unitPrice": -100, "kind": "DISCOUNT"}]}""";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -100                 | -600                            | amount=0,
            -100                 | -601                            | lines must not total less than 0
            -100                 | -9223372036854775808            | lines must not total less than 0
            -100                 | 100                             | lines[1].unitPrice must be negative
            DISCOUNT             | TAX                             | unless the kind is DISCOUNT
            DISCOUNT             | coupon                          | lines[1].kind must be one of STOCKED,
            sale                 | tea                             | lines[1].sku is taken
            Green                | a\\u0000                        | description must not contain U+0000
            c-42                 | \\ud800                         | metadata.cart must not contain U+D800
            "c-42"               | null                            | metadata.cart must be text
            "cart"               | " "                             | blank key
            "EUR"                | "EUR", "payerAccountId": "w"    | together with payment
            CARD                 | CASH                            | payment.method must be one of CARD, CHECKOUT
            CARD                 | CHECKOUT                        | method=CHECKOUT,
            "CARD"               | "CHECKOUT", "capture": "MANUAL" | payment.capture cannot be MANUAL with method CHECKOUT
            "CARD"               | "CARD", "cancelUrl": "basket"   | payment.cancelUrl must
            "CARD"               | "CARD", "cancelUrl": "http://a.example/ä" | cancelUrl=http://a.example/%C3%A4,
            "CARD"               | "CARD", "locale": "PT_br "      | locale=pt-BR,
            "CARD"               | "CARD", "locale": "zh-hant-tw"  | locale=zh-Hant-TW,
            "CARD"               | "CARD", "locale": "German"      | payment.locale must be one language tag
            "CARD"               | "CARD", "locale": "auto"        | omit it for the browser's language
            "CARD"               | "CARD", "locale": "de,en;q=0.9" | payment.locale must be one language tag
            "CARD"               | "CARD", "locale": ""            | payment.locale must be one language tag
            "CARD"               | "CARD", "capture": "LATER"      | must be one of AUTOMATIC, MANUAL
            "CARD"               | "CARD", "timeoutSeconds": 59    | must be from 60 to 82800
            "CARD"               | "CARD", "timeoutSeconds": 82801 | must be from 60 to 82800
            https://shop.example | javascript:                     | returnUrl must begin with https://
            https://shop.example | http://localhost:3000           | returnUrl=http://localhost:3000/done,
            done"                | ?id={CHECKOUT_SESSION_ID}"      | ?id=%7BCHECKOUT_SESSION_ID%7D,
            done"                | ä?a=1#/ö "                      | example/%C3%A4?a=1#/%C3%B6,
            """)
    void a_changed_request_is_accepted_or_refused_with_its_cause(String part, String changed, String result) {
        assertThat(validate(ORDER.replace(part, changed))).contains(result);
    }

    @ParameterizedTest
    @CsvSource({
        "50, 40, 1, Valid",
        "51, 2, 1, 0 to 50 entries",
        "1, 41, 1, at most 40 characters",
        "4, 24, 500, Valid",
        "4, 25, 500, at most 4096 bytes",
        "1, 1, 501, at most 500 characters"
    })
    void metadata_is_bounded(int keys, int keyLength, int valueLength, String result) {
        String members = IntStream.range(0, keys)
                .mapToObj(i -> ("\"%0" + keyLength + "d\": \"%s\"").formatted(i, "é".repeat(valueLength)))
                .collect(Collectors.joining(","));

        assertThat(validate(ORDER.replace("\"cart\": \"c-42\"", members))).contains(result);
    }

    private static String validate(String json) {
        return JsonMapper.shared()
                .readValue(json, OrderRequest.class)
                .validate("m")
                .toString();
    }
}
