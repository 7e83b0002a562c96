package dev.paysaga.sandbox;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;

/** Writes balance transactions with the columns of Stripe's itemized report. No value needs quoting. */
public final class ItemizedReport {
    private static final String HEADER =
            "balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id\n";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss").withZone(ZoneOffset.UTC);

    private ItemizedReport() {}

    public static String csv(List<Books.Transaction> transactions) {
        return transactions.stream().map(each -> row(each) + "\n").collect(Collectors.joining("", HEADER, ""));
    }

    private static String row(Books.Transaction each) {
        return String.join(
                ",",
                each.id(),
                TIME.format(Instant.ofEpochSecond(each.created())),
                each.currency().toLowerCase(Locale.ROOT),
                Amounts.major(each.amount(), each.currency()),
                Amounts.major(each.fee(), each.currency()),
                Amounts.major(each.net(), each.currency()),
                each.category(),
                Objects.toString(each.source(), ""));
    }
}
