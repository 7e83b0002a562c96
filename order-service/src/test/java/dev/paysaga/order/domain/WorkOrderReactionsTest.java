package dev.paysaga.order.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.events.WorkOrderResolved;
import dev.paysaga.saga.ImpossibleTransition;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkOrderReactionsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            WRITE_OFF | skipped | WRITE_OFF
            WRITE_OFF | waits   |
            RESEND    | skipped |
            RESEND    | waits   |
            RETRY     | waits   |
            """)
    void the_work_order_of_a_parked_event_can_be_written_off_once_it_was_skipped(
            String action, String event, @Nullable String resolved) {
        UUID about = new UUID(7, 7);
        var workOrder = new OpenWorkOrder(about, "EVENT_PARKED", event.equals("waits"));
        var command = new ResolveWorkOrder(new UUID(8, 8), about, "m", action, null, null, "ops", null, null);

        if (resolved == null) {
            assertThatThrownBy(() -> WorkOrderReactions.resolve(command, workOrder))
                    .isInstanceOf(ImpossibleTransition.class);
        } else {
            assertThat(WorkOrderReactions.resolve(command, workOrder))
                    .containsExactly(new WorkOrderResolved(new UUID(8, 8), about, "m", resolved, "ops"));
        }
    }

    @Test
    void a_command_takes_only_the_actions_of_its_kind() {
        var duplicate = new OpenWorkOrder(CardOrders.ID, "DUPLICATE_ORDER", false);
        var resend = new ResolveWorkOrder(new UUID(8, 8), CardOrders.ID, "m", "RESEND", null, null, "ops", null, null);

        assertThatThrownBy(() -> WorkOrderReactions.resolve(resend, duplicate, CardOrders.checkout("")))
                .isInstanceOf(ImpossibleTransition.class);
    }

    @Test
    void a_command_has_to_name_the_subject_of_the_work_order() {
        var skipped = new OpenWorkOrder(new UUID(7, 7), "EVENT_PARKED", false);
        List<ResolveWorkOrder> wrong = List.of(
                new ResolveWorkOrder(new UUID(8, 8), new UUID(1, 1), "m", "WRITE_OFF", null, null, "ops", null, null),
                new ResolveWorkOrder(new UUID(8, 8), new UUID(7, 7), "m", "WRITE_OFF", "R1", null, "ops", null, null),
                new ResolveWorkOrder(new UUID(8, 8), new UUID(7, 7), "m", "WRITE_OFF", null, 1L, "ops", null, null),
                new ResolveWorkOrder(new UUID(8, 8), new UUID(7, 7), "m", "WRITE_OFF", null, null, "ops", null, "m/w"));

        assertThat(wrong)
                .allSatisfy(command -> assertThatThrownBy(() -> WorkOrderReactions.resolve(command, skipped))
                        .isInstanceOf(ImpossibleTransition.class));
    }
}
