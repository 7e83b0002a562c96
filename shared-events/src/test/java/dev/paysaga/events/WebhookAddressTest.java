package dev.paysaga.events;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WebhookAddressTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://shop.example/hooks",
                "https://shop.example:443/",
                "https://shop.example:8443/hooks?shop=7",
                "HTTPS://shop.example",
                "mailto:shop+hooks@shop.example"
            })
    void good_urls(String url) {
        assertThat(WebhookAddress.refusal(url, false)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                                        | is required
            http://shop.example/        | must begin with https://
            ftp://shop.example/         | must begin with https://
            /hooks                      | must begin with https://
            https:///hooks              | must name a host
            https://my_shop.example/    | must not contain "_" (U+005F) in its host
            https://straße.example/     | must have its host in Punycode (xn--), as it contains "ß" (U+00DF)
            https://shop.example/a b    | must not contain " " (U+0020)
            https://shop.example/a\\b  | must not contain "\\" (U+005C)
            https://shop.example/10%    | must have %25 for a percent sign
            https://shop..example/      | must be a URL such as https://shop.example/hooks
            https://me:word@shop.example/ | must not contain a user or password
            https://shop.example/#top   | must not contain a fragment (#)
            https://shop.example:22/    | must have port 443 or one from 1024 to 65535
            https://shop.example:70000/ | must have port 443 or one from 1024 to 65535
            mailto:a@b.example,c@d.example | must name one address, such as mailto:shop@shop.example
            mailto:a@b.example?cc=c@d.example | must name one address, such as mailto:shop@shop.example
            https://shop.example:x/     | must be a URL such as https://shop.example/hooks
            """)
    void refused_urls(String url, String reason) {
        assertThat(WebhookAddress.refusal(url, false)).contains(reason);
    }

    @Test
    void plain_http_is_for_development() {
        assertThat(WebhookAddress.refusal("http://127.0.0.1:8090/", true)).isEmpty();
    }

    @Test
    void a_url_has_at_most_2048_characters() {
        String url = "https://shop.example/";
        assertThat(WebhookAddress.refusal(url + "a".repeat(2048 - url.length()), false))
                .isEmpty();
        assertThat(WebhookAddress.refusal(url + "a".repeat(2049 - url.length()), false))
                .contains("must be at most 2048 characters long");
    }

    @ParameterizedTest
    @CsvSource({
        "' https://shop.example/h\u00A0\u200B', https://shop.example/h",
        "https://shöp.example:8443/bestätigt, https://xn--shp-tna.example:8443/best%C3%A4tigt",
        "https://shop.example/[x]?a=1|2&b[]=%7C, https://shop.example/%5Bx%5D?a=1%7C2&b[]=%7C",
        "https://[::1]:8443/@me, https://[::1]:8443/@me",
        "' mailto:a|b@shop.example', mailto:a%7Cb@shop.example"
    })
    void a_url_is_accepted_as_typed_and_encoded_once(String typed, String encoded) {
        assertThat(WebhookAddress.parse(typed, false)).hasToString(encoded);
        assertThat(WebhookAddress.parse(encoded, false)).hasToString(encoded);
    }
}
