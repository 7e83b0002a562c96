package dev.paysaga.console.client;

import static java.math.BigInteger.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccountItemTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            WALLET,   OPEN,    true
            WALLET,   BLOCKED, false
            WALLET,   CLOSED,  false
            MERCHANT, BLOCKED, false
            MERCHANT, CLOSED,  true
            """)
    void an_account_can_be_blocked_while_it_is_open_or_can_refund(String kind, String status, boolean expected) {
        assertThat(new AccountItem("m", "a", kind, "EUR", ZERO, ZERO, ZERO, status).canBeBlocked())
                .isEqualTo(expected);
    }
}
