package dev.paysaga.inventory.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.inventory.InventoryTestBase;
import dev.paysaga.testkit.TestTokens;
import dev.paysaga.testtools.api.ApiContract;
import dev.paysaga.testtools.api.HostileClient;
import dev.paysaga.testtools.api.OddBodies;
import java.net.URI;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The whole API against its OpenAPI document, and against random and malicious requests. */
@Tag("system")
class StockApiContractIT extends InventoryTestBase {

    private static final String ADJUSTMENTS = "/v1/stock/adjustments";
    private static final String OPERATORS = "/v1/merchants/{merchantId}/stock";
    private static final String RECEIPTS = "/v1/stock/{sku}/receipts";
    private static final String NAMED_RECEIPTS = "/v1/stock/receipts";

    @LocalServerPort
    private int port;

    @Autowired
    private DataSource dataSource;

    @Autowired
    private JdbcClient jdbc;

    private final String token = TestTokens.token("m-" + UUID.randomUUID(), "stock:write");
    private HostileClient hostile;

    @BeforeEach
    void connect() throws Exception {
        hostile = new HostileClient(URI.create("http://127.0.0.1:" + port), dataSource);
    }

    @AfterEach
    void disconnect() {
        hostile.close();
    }

    @Test
    void odd_text_in_any_field_causes_no_server_error_and_takes_little_memory() throws Exception {
        assertThat(OddBodies.send(URI.create("http://127.0.0.1:" + port))).isPositive();
    }

    @Test
    void every_list_refuses_an_unknown_filter() throws Exception {
        assertThat(hostile.sendUnknownParameters(TestTokens.operatorToken("ops")))
                .isPositive();
    }

    @Test
    void the_openapi_document_is_current_and_compatible() {
        ApiContract.verify("inventory", hostile.document());
    }

    @Test
    void no_request_body_causes_a_server_error_and_refused_requests_write_nothing() throws Exception {
        assertThat(hostile.posts())
                .containsExactly(
                        OPERATORS + "/adjustments", OPERATORS + "/receipts", ADJUSTMENTS, NAMED_RECEIPTS, RECEIPTS);

        assertThat(hostile.sendMutated(
                        RECEIPTS, () -> "/v1/stock/tea/receipts", token, StockApiContractIT::receipt, 500))
                .isPositive();
        assertThat(hostile.sendMutated(
                        NAMED_RECEIPTS, () -> NAMED_RECEIPTS, token, StockApiContractIT::namedReceipt, 300))
                .isPositive();
        assertThat(hostile.sendMutated(ADJUSTMENTS, () -> ADJUSTMENTS, token, StockApiContractIT::adjustment, 300))
                .isPositive();
    }

    @Test
    void no_operator_request_causes_a_server_error_and_refused_requests_write_nothing() throws Exception {
        String ops = TestTokens.operatorToken("ops");

        assertThat(hostile.sendMutatedResolutions(
                        "ANY", "m", ops, "{\"action\": \"WRITE_OFF\", \"note\": \"counted\"}", 100))
                .isPositive();
        assertThat(hostile.sendMutatedReleases("inventory", ops, 60)).isPositive();
    }

    @Test
    void the_openapi_document_matches_what_each_field_accepts() throws Exception {
        hostile.checkFields(RECEIPTS, () -> "/v1/stock/tea/receipts", token, StockApiContractIT::receipt);
        hostile.checkFields(NAMED_RECEIPTS, () -> NAMED_RECEIPTS, token, StockApiContractIT::namedReceipt);
        hostile.checkFields(ADJUSTMENTS, () -> ADJUSTMENTS, token, StockApiContractIT::adjustment);
    }

    @Test
    void the_primary_key_alone_refuses_a_second_receipt_of_the_same_number() {
        String insert =
                "insert into stock_receipts (merchant_id, receipt_no, sku, quantity) values ('m', 'R1', 'tea', ?)";
        jdbc.sql(insert).param(5).update();

        assertThatThrownBy(() -> jdbc.sql(insert).param(6).update())
                .isInstanceOf(DuplicateKeyException.class)
                .hasMessageContaining("stock_receipts_pkey");
    }

    private static String namedReceipt() {
        return "{\"sku\": \"a/b\", \"receiptNo\": \"%s\", \"quantity\": 5}".formatted(UUID.randomUUID());
    }

    private static String adjustment() {
        return "{\"sku\": \"tea\", \"adjustmentNo\": \"%s\", \"quantity\": 1, \"reason\": \"found\"}"
                .formatted(UUID.randomUUID());
    }

    private static String receipt() {
        return "{\"receiptNo\": \"%s\", \"quantity\": 5}".formatted(UUID.randomUUID());
    }
}
