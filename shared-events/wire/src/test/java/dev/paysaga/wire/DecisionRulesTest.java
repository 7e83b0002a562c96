package dev.paysaga.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.wire.Operations.Decision;
import dev.paysaga.wire.Operations.Decision.Action;
import dev.paysaga.wire.Operations.Decision.Side;
import dev.paysaga.wire.Operations.InvalidField;
import dev.paysaga.wire.Operations.Question;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DecisionRulesTest {

    @ParameterizedTest
    @CsvSource({
        // action         | amount | account | side  | currency | fields with an error
        "                 ,        ,         ,       ,          , action",
        "RETRY            ,        ,         ,       ,          , ''",
        "RETRY            , 5      ,         ,       ,          , ''",
        "RETRY            ,        , shop/a  , PAYER , EUR      , account side currency",
        "PAY_OUT          ,        , shop/a  ,       ,          , ''",
        "PAY_OUT          ,        , shop    ,       ,          , account",
        "POST_TO_SUSPENSE , 5      , shop/a  ,       , EUR      , ''",
        "POST_TO_SUSPENSE , -5     ,         , PAYER , EUR      , ''",
        "POST_TO_SUSPENSE , 0      , shop/a  ,       , euro     , amount currency",
        "POST_TO_SUSPENSE , 5      , shop/a  , PAYER , EUR      , account",
        "POST_TO_SUSPENSE ,        ,         ,       ,          , amount currency account",
    })
    void each_action_takes_its_own_fields(
            Action action, Long amount, String account, Side side, String currency, String errors) {
        var decision = new Decision(action, null, amount, null, account, side, currency);

        assertThat(Operations.NONE.check(decision))
                .extracting(InvalidField::field)
                .containsExactly(errors.isEmpty() ? new String[0] : errors.split(" "));
    }

    @ParameterizedTest
    @CsvSource({
        // action         | refund | amount | contradicts a work order about refund r1 and 5.00 EUR
        "RETRY            ,        ,        , false",
        "RETRY            , r1     , 500    , false",
        "RETRY            , r2     ,        , true",
        "RETRY            ,        , 499    , true",
        "POST_TO_SUSPENSE ,        , 499    , false",
    })
    void a_decision_names_the_refund_and_the_amount_of_its_work_order(
            Action action, String refundNo, Long amount, boolean contradicts) {
        var decision = new Decision(action, refundNo, amount, null, null, null, null);
        var question = new Question(new UUID(0, 1), new UUID(0, 2), "shop", "KIND", "EUR", 500L, "detail");

        assertThat(Operations.NONE.contradiction(decision, question, "r1"))
                .isEqualTo(
                        contradicts
                                ? Optional.of("it is about refund r1 and 500 minor units of EUR")
                                : Optional.empty());
    }
}
