package dev.paysaga.order.domain;

import dev.paysaga.events.WorkOrderKind;
import java.util.UUID;

/**
 * A work order of this service that is not resolved yet.
 *
 * @param aggregateId the order that it is about, or a parked event whose key names no order
 * @param kind its stored code
 * @param eventWaits whether that event is still parked, neither redriven nor skipped
 */
public record OpenWorkOrder(UUID aggregateId, String kind, boolean eventWaits) {

    public boolean parked() {
        return kind.equals(WorkOrderKind.EVENT_PARKED.name());
    }
}
