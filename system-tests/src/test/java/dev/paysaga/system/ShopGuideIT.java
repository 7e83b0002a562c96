package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the code of docs/integrate/shop.md as it stands there, with a key that has only the order scopes. */
@OnSharedStack
class ShopGuideIT {

    private static final Path GUIDE = Repository.ROOT.resolve("docs/integrate/shop.md");
    private static final Path SHOP = Path.of("src/test/resources/shop-guide");

    @Test
    void a_basket_is_changed_paid_once_and_refunded(@TempDir Path folder) throws IOException {
        CommandLine paysaga = SharedStack.PAYSAGA;
        assumeTrue(
                "required".equals(System.getProperty("paysaga.node"))
                        || paysaga.program("npm", "--version").code() == 0,
                "Node.js and npm are not installed");
        Files.writeString(
                folder.resolve("guide.mjs"),
                Pattern.compile("```js\n(.*?)```", Pattern.DOTALL)
                        .matcher(Files.readString(GUIDE))
                        .results()
                        .map(block -> block.group(1))
                        .collect(Collectors.joining("\n")));
        for (String file : List.of("baskets.mjs", "customer.mjs")) {
            Files.copy(SHOP.resolve(file), folder.resolve(file));
        }

        try (var shop = new CardShop()) {
            String merchant = shop.merchant.id();
            String created = paysaga.succeed(
                    "keys",
                    "create",
                    "--merchant",
                    merchant,
                    "--name",
                    "my-shop",
                    "--scope",
                    "orders:read",
                    "orders:write");
            CommandLine.Result result = paysaga.program(
                    "env",
                    "PAYSAGA_URL=http://127.0.0.1:" + paysaga.variable("PAYSAGA_ORDER_PORT"),
                    "PAYSAGA_KEY="
                            + Pattern.compile("psk_\\S{30,}")
                                    .matcher(created)
                                    .results()
                                    .findFirst()
                                    .orElseThrow()
                                    .group(),
                    "SETUP_TOKEN=" + CardShop.SERVICES.token(merchant, List.of("notifications:write")),
                    "SANDBOX_DASHBOARD=" + CardShop.STACK.ports().sandboxUrl() + "/_sandbox/accounts/" + merchant
                            + "/dashboard",
                    "sh",
                    "-c",
                    "cd \"$0\" && npm install --no-fund --no-audit --prefer-offline --prefix . standardwebhooks@1.4.1 && node customer.mjs",
                    folder.toString());

            assertThat(result.code()).as(result.output()).isZero();
            assertThat(shop.provider.books().net("EUR")).isEqualTo(1590 - 500 - 100 - 300 + 700);
        }
    }

    @Test
    void the_table_has_the_decimals_of_every_currency_in_use() throws IOException {
        var documented = new HashMap<String, Integer>();
        Pattern.compile("(?m)^\\| (\\d) \\| ([A-Z, ]+) \\|$")
                .matcher(Files.readString(GUIDE))
                .results()
                .forEach(row -> Stream.of(row.group(2).split(", "))
                        .forEach(code -> documented.put(code, Integer.valueOf(row.group(1)))));
        Stream<Currency> inUse = Stream.of(Locale.getISOCountries())
                .map(country -> Currency.getInstance(Locale.of("", country)))
                .filter(Objects::nonNull);

        assertThat(Stream.concat(inUse, documented.keySet().stream().map(Currency::getInstance)))
                .allSatisfy(currency -> assertThat(documented.getOrDefault(currency.getCurrencyCode(), 2))
                        .as(currency.getCurrencyCode())
                        .isEqualTo(currency.getDefaultFractionDigits()));
    }
}
