package dev.paysaga.chaos.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class FaultNamesTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "killed,records-expired",
                "Records Expired, KILLED",
                " killed ,, records_expired, ",
                "killed records expired killed"
            })
    void case_spaces_and_commas_do_not_matter_with_or_without_quotes(String typed) {
        assertThat(FaultNames.parse(List.of(typed)))
                .isEqualTo(FaultNames.parse(List.of(typed.split(" ", -1))))
                .containsExactly(Fault.KILL, Fault.RECORDS_EXPIRED);
    }

    @ParameterizedTest
    @EnumSource(Fault.class)
    void each_kind_is_found_by_its_name_and_by_its_text_in_reports(Fault kind) {
        assertThat(FaultNames.parse(List.of(FaultNames.format(Set.of(kind))))).containsExactly(kind);
        assertThat(FaultNames.parse(List.of(kind.text()))).containsExactly(kind);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            killed,Flooded  | no fault called 'flooded'
            records,expired | no fault called 'records'
            slowly          | no fault called 'slowly'
            " , "           | at least one name
            """)
    void an_unknown_name_is_refused_with_the_valid_ones(String typed, String problem) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> FaultNames.parse(List.of(typed)))
                .withMessageContainingAll(problem, "killed, paused", "kafka-emptied");
    }
}
