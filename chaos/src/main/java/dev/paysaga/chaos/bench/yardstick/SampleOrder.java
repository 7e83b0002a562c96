package dev.paysaga.chaos.bench.yardstick;

import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/**
 * An order of the yardsticks: two products, paid from one wallet.
 *
 * @param hold the id of the transfer that holds the money
 * @param lines sorted, so that all transactions lock their rows in the same order
 */
record SampleOrder(UUID id, String merchant, String outTradeNo, String payer, UUID hold, List<Line> lines) {

    static final int WALLETS = 100;
    static final int PRODUCTS = 20;

    record Line(String sku, long quantity, long unitPrice) {}

    /** The body of POST /v1/orders. */
    record Request(String outTradeNo, String payerAccountId, String currency, List<Line> lines) {}

    static SampleOrder of(String merchant, Request request) {
        return new SampleOrder(
                UUID.randomUUID(),
                merchant,
                request.outTradeNo,
                request.payerAccountId,
                UUID.randomUUID(),
                request.lines.stream().sorted(Comparator.comparing(Line::sku)).toList());
    }

    long amount() {
        return lines.stream().mapToLong(line -> line.quantity * line.unitPrice).sum();
    }
}
