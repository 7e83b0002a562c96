package dev.paysaga.account;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.mock.env.MockEnvironment;

class AccountApplicationTest {

    @ParameterizedTest
    @CsvSource({
        "account.cards.reviews, false, true",
        "account.cards.old-secret, 1h, 24h",
        "account.cards.refund-unknown, 3d, 24h"
    })
    void a_removed_setting_stops_the_start_unless_it_asks_for_what_happens_anyway(
            String name, String refused, String accepted) {
        assertThatThrownBy(() -> startWith(name, refused)).hasMessageContaining(name);
        assertThatCode(() -> startWith(name, accepted)).doesNotThrowAnyException();
    }

    private static void startWith(String name, String value) {
        AccountApplication.removedAccountSettings(new MockEnvironment().withProperty(name, value))
                .postProcessBeanFactory(new DefaultListableBeanFactory());
    }
}
