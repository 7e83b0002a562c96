package dev.paysaga.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.testkit.TestTokens;
import dev.paysaga.testtools.api.ApiContract;
import dev.paysaga.testtools.api.HostileClient;
import dev.paysaga.testtools.api.OddBodies;
import java.net.URI;
import java.util.UUID;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.DuplicateKeyException;

/** The API as a whole: its document, invalid requests, and the unique indexes behind it. */
@Tag("system")
class AccountApiContractIT extends AccountTestBase {

    private static final String ACCOUNTS = "/v1/accounts";
    private static final String DEPOSITS = "/v1/accounts/{accountId}/deposits";
    private static final String BLOCK = "/v1/accounts/{accountId}/block";
    private static final String UNBLOCK = "/v1/accounts/{accountId}/unblock";
    private static final String CLOSE = "/v1/accounts/{accountId}/close";
    private static final String ERASURE = "/v1/accounts/{accountId}/erasure";
    private static final String NAMED_ERASURE = "/v1/accounts/erasure";
    private static final String NAMED_DEPOSITS = "/v1/accounts/deposits";
    private static final String WITHDRAWALS = "/v1/accounts/{accountId}/withdrawals";
    private static final String NAMED_WITHDRAWALS = "/v1/accounts/withdrawals";
    private static final String NAMED_BLOCK = "/v1/accounts/block";
    private static final String NAMED_UNBLOCK = "/v1/accounts/unblock";
    private static final String NAMED_CLOSE = "/v1/accounts/close";

    @Autowired
    private DataSource dataSource;

    private HostileClient hostile;

    @BeforeEach
    void connect_client() throws Exception {
        hostile = new HostileClient(URI.create("http://127.0.0.1:" + port), dataSource);
    }

    @AfterEach
    void close_client() {
        hostile.close();
    }

    @Test
    void odd_text_in_any_field_causes_no_server_error_and_takes_little_memory() throws Exception {
        assertThat(OddBodies.send(URI.create("http://127.0.0.1:" + port))).isPositive();
    }

    @Test
    void a_misspelt_filter_is_refused_by_every_list() throws Exception {
        assertThat(hostile.sendUnknownParameters(TestTokens.operatorToken("ops")))
                .isPositive();
    }

    @Test
    void the_document_is_current_and_breaks_no_client() {
        ApiContract.verify("account", hostile.document());
    }

    @Test
    void no_request_body_causes_a_server_error_and_a_refused_one_writes_nothing() throws Exception {
        assertThat(hostile.posts())
                .containsExactly(
                        ACCOUNTS,
                        NAMED_BLOCK,
                        NAMED_CLOSE,
                        NAMED_DEPOSITS,
                        NAMED_ERASURE,
                        NAMED_UNBLOCK,
                        NAMED_WITHDRAWALS,
                        BLOCK,
                        CLOSE,
                        DEPOSITS,
                        ERASURE,
                        UNBLOCK,
                        WITHDRAWALS,
                        // SharesIT sends bad input to this.
                        "/v1/invoice-searches",
                        // SettlementIT sends bad input to this.
                        "/v1/matches",
                        // ProviderSetupIT sends bad input to this.
                        "/v1/merchants/{merchantId}/accounts",
                        // CheckoutPaymentsIT sends bad input to these.
                        "/v1/payer-erasures",
                        "/v1/payer-searches",
                        "/v1/payments/{orderId}/erasures",
                        // ProviderAccountsIT sends bad input to these.
                        "/v1/payments/{orderId}/inquiries",
                        "/v1/provider-accounts",
                        "/v1/provider-accounts/{providerAccountId}/disable",
                        "/v1/provider-accounts/{providerAccountId}/secrets",
                        "/v1/provider-accounts/{providerAccountId}/webhook-endpoint",
                        "/v1/provider-callbacks/{providerAccountId}",
                        // LineDecisionsIT and SharesIT send bad input to these.
                        "/v1/statement-lines/{lineId}/other-money",
                        "/v1/statement-lines/{lineId}/shares",
                        "/v1/statement-lines/{lineId}/suspension",
                        // StatementImportsIT sends bad input to these.
                        "/v1/statement-sources",
                        "/v1/statement-sources/{name}/changes",
                        "/v1/statement-sources/{name}/fetch",
                        "/v1/statement-sources/{name}/imports",
                        // SettlementControlsIT sends bad input to this.
                        "/v1/statement-sources/{name}/imports/{importId}/reversal");
        openAccounts("EUR", 1000);
        open("c", "WALLET", "EUR");

        assertThat(hostile.sendMutated(ACCOUNTS, () -> ACCOUNTS, token, AccountApiContractIT::newWallet, 300))
                .isPositive();
        assertThat(hostile.sendMutated(
                        DEPOSITS, () -> "/v1/accounts/w/deposits", token, AccountApiContractIT::money, 300))
                .isPositive();
        Supplier<String> withdrawal = () -> money().replace("depositNo", "withdrawalNo");
        assertThat(hostile.sendMutated(WITHDRAWALS, () -> "/v1/accounts/w/withdrawals", token, withdrawal, 50))
                .isPositive();
        Supplier<String> named = () -> namedMoney().replace("depositNo", "withdrawalNo");
        assertThat(hostile.sendMutated(NAMED_WITHDRAWALS, () -> NAMED_WITHDRAWALS, token, named, 50))
                .isPositive();
        assertThat(hostile.sendMutated(BLOCK, () -> "/v1/accounts/w/block", OPS, this::namedOwner, 100))
                .isPositive();
        assertThat(hostile.sendMutated(UNBLOCK, () -> "/v1/accounts/w/unblock", OPS, this::namedOwner, 100))
                .isPositive();
        assertThat(hostile.sendMutated(CLOSE, () -> "/v1/accounts/c/close", token, () -> "{}", 50))
                .isPositive();
        assertThat(hostile.sendMutated(
                        NAMED_DEPOSITS, () -> NAMED_DEPOSITS, token, AccountApiContractIT::namedMoney, 200))
                .isPositive();
        assertThat(hostile.sendMutated(NAMED_BLOCK, () -> NAMED_BLOCK, OPS, this::namedAccount, 50))
                .isPositive();
        assertThat(hostile.sendMutated(NAMED_UNBLOCK, () -> NAMED_UNBLOCK, OPS, this::namedAccount, 50))
                .isPositive();
        assertThat(hostile.sendMutated(NAMED_CLOSE, () -> NAMED_CLOSE, token, () -> "{\"accountId\": \"c\"}", 50))
                .isPositive();
        assertThat(hostile.sendMutated(ERASURE, () -> "/v1/accounts/c/erasure", OPS, this::namedOwner, 50))
                .isPositive();
        assertThat(hostile.sendMutated(NAMED_ERASURE, () -> NAMED_ERASURE, token, () -> "{\"accountId\": \"c\"}", 50))
                .isPositive();
    }

    @Test
    void no_operator_request_causes_a_server_error_and_a_refused_one_writes_nothing() throws Exception {
        String ops = TestTokens.operatorToken("ops");

        assertThat(hostile.sendMutatedResolutions(
                        "ANY", "m", ops, "{\"action\": \"WRITE_OFF\", \"note\": \"counted\"}", 100))
                .isPositive();
        assertThat(hostile.sendMutatedReleases("account", ops, 60)).isPositive();
        openAccounts("EUR", 1000);
        String posting =
                "{\"action\": \"POST_TO_SUSPENSE\", \"account\": \"%s/w\", \"currency\": \"EUR\", \"amount\": 1}";
        assertThat(hostile.sendMutatedResolutions(
                        "DIFFERENCE_NOT_POSTED", merchant, ops, posting.formatted(merchant), 200))
                .isPositive();
    }

    @Test
    void the_document_describes_each_field_as_it_is_checked() throws Exception {
        openAccounts("EUR", 1000);

        hostile.checkFields(ACCOUNTS, () -> ACCOUNTS, token, AccountApiContractIT::newWallet);
        hostile.checkFields(DEPOSITS, () -> "/v1/accounts/w/deposits", token, AccountApiContractIT::money);
        hostile.checkFields(NAMED_DEPOSITS, () -> NAMED_DEPOSITS, token, AccountApiContractIT::namedMoney);
    }

    @Test
    void the_unique_indexes_alone_prevent_a_second_deposit() {
        openAccounts("EUR", 1000);

        assertThatThrownBy(() -> jdbc.sql("""
                                insert into deposits
                                select (jsonb_populate_record(d, jsonb_build_object('amount', 1))).*
                                from deposits d where merchant_id = ?""").param(merchant).update())
                .isInstanceOf(DuplicateKeyException.class)
                .hasMessageContaining("deposits_pkey");
        assertThatThrownBy(() -> jdbc.sql("""
                                insert into transfers overriding user value
                                select * from transfers where credit_account = ?""").param(merchant + "/w").update())
                .isInstanceOf(DuplicateKeyException.class)
                .hasMessageContaining("transfers_pkey");
    }

    private String namedOwner() {
        return "{\"merchantId\": \"%s\"}".formatted(merchant);
    }

    private static String newWallet() {
        return "{\"accountId\": \"w-%s\", \"kind\": \"WALLET\", \"currency\": \"EUR\", \"payerRef\": \"c-7\"}"
                .formatted(UUID.randomUUID());
    }

    private String namedAccount() {
        return "{\"accountId\": \"w\", \"merchantId\": \"%s\"}".formatted(merchant);
    }

    private static String namedMoney() {
        return "{\"accountId\": \"w\", \"depositNo\": \"%s\", \"amount\": 5}".formatted(UUID.randomUUID());
    }

    private static String money() {
        return "{\"depositNo\": \"%s\", \"amount\": 5}".formatted(UUID.randomUUID());
    }
}
