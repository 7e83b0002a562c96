package dev.paysaga.console.differences;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.console.differences.DifferenceParticipant.LockedWorkOrders;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.events.WorkOrderResolved;
import dev.paysaga.saga.ImpossibleTransition;
import dev.paysaga.saga.inbox.ReceivedEvent;
import dev.paysaga.saga.workorder.WorkOrder;
import dev.paysaga.saga.workorder.WorkOrders;
import dev.paysaga.wire.Operations.Answer;
import dev.paysaga.wire.Operations.Decision.Action;
import dev.paysaga.wire.Operations.Where;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.JdbcTemplate;

class DifferenceParticipantTest {

    private final PaymentSaga saga = new PaymentSaga();
    private final JdbcTemplate unused = new JdbcTemplate();
    private final DifferenceParticipant participant =
            new DifferenceParticipant(new WorkOrders(unused), new DifferenceStore(unused), saga);

    @ParameterizedTest
    @EnumSource(Action.class)
    void a_work_order_takes_exactly_the_declared_actions(Action action) {
        for (WorkOrderKind kind : WorkOrderKind.values()) {
            // The starter writes off those about the server.
            if (!"console".equals(kind.service())
                    || kind == WorkOrderKind.BACKUP_FAILING
                    || kind == WorkOrderKind.DISK_LOW
                    || kind == WorkOrderKind.OTHER_SENDER
                    || kind == WorkOrderKind.PROVIDER_KEY_REJECTED
                    || kind == WorkOrderKind.API_KEY_EXPIRING) {
                continue;
            }
            UUID id = UUID.randomUUID();
            var locked = new LockedWorkOrders(
                    Map.of(id, WorkOrder.about(id, kind.name(), id, "m", "why")),
                    Map.of(id, new RecordedDifference(id, "rule", "m/w", "", id, "m", "EUR", 5L, Instant.EPOCH, null)),
                    new HashMap<>());
            var answer = new Answer(id, id, "m", action.name(), null, 5L, "ops", null, new Where("m/w", null, "EUR"));
            var command =
                    new ReceivedEvent(id, saga.operations().command(answer).orElseThrow(), "ops.commands", "", null);

            assertThat(participant.workOrderKinds()).contains(kind.name());
            if (kind.actions().contains(action)) {
                assertThat(participant.react(command, locked)).last().isInstanceOf(WorkOrderResolved.class);
            } else {
                assertThatThrownBy(() -> participant.react(command, locked)).isInstanceOf(ImpossibleTransition.class);
            }
        }
    }
}
