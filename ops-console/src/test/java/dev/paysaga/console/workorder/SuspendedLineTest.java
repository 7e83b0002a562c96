package dev.paysaga.console.workorder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.console.client.WorkOrderItem;
import dev.paysaga.console.client.WorkOrderText;
import dev.paysaga.console.finance.CandidateItem;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

class SuspendedLineTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DEPOSIT    |  10000 | -500 | less than the deposit    | take 5.00 EUR from it
            DEPOSIT    |  10000 |  500 | more than the deposit    | give it 5.00 EUR
            WITHDRAWAL | -10000 |  500 | less than the withdrawal | give it 5.00 EUR
            WITHDRAWAL | -10000 | -500 | more than the withdrawal | take 5.00 EUR from it
            """)
    void a_difference_names_its_transfer_and_account(
            String kind, long amount, long difference, String what, String advice) {
        var transfer = new CandidateItem(new UUID(0, 1), kind, "NO-1", amount, LocalDate.EPOCH, "acme/ada", null);
        WorkOrderItem order = JsonMapper.builder()
                .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                .build()
                .readValue(
                        "{\"kind\": \"LINE_SUSPENDED\", \"detail\": \"\", \"currency\": \"EUR\", \"amount\": "
                                + difference + "}",
                        WorkOrderItem.class);

        WorkOrderText text = new SuspendedLine(
                        true, new CandidateItem.Page(List.of(), List.of(transfer), List.of(), List.of(), List.of()))
                .difference(order)
                .orElseThrow();

        assertThat(text.what()).isEqualTo("A statement shows 5.00 EUR " + what + " NO-1 of 100.00 EUR for acme/ada.");
        assertThat(text.advice()).contains(advice);
    }
}
