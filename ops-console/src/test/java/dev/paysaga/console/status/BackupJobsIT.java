package dev.paysaga.console.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.console.fixture.PagesServer;
import dev.paysaga.saga.workorder.WorkOrder;
import dev.paysaga.saga.workorder.WorkOrder.Resolution;
import dev.paysaga.saga.workorder.WorkOrder.Status;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

class BackupJobsIT extends PagesServer {

    @Autowired
    private BackupJobs jobs;

    @AfterEach
    void expect_no_backups() {
        jdbc.update("delete from backup_status");
    }

    @Test
    void failures_have_one_work_order_until_a_backup_succeeds() {
        assertThat(openAfterCheck()).isEmpty();
        long opened = published("WorkOrderOpened");
        long resolved = published("WorkOrderResolved");

        fail("disk full");
        IntStream.range(0, 4).parallel().forEach(replica -> jobs.check());
        fail("wrong passphrase");

        assertThat(openAfterCheck())
                .singleElement()
                .extracting(WorkOrder::detail)
                .asString()
                .contains("passphrase");
        assertThat(published("WorkOrderOpened")).isEqualTo(opened + 1);

        jdbc.update("update backup_status set succeeded_at = now(), failed_at = null, error = null");
        assertThat(openAfterCheck()).isEmpty();
        assertThat(published("WorkOrderResolved")).isEqualTo(resolved + 1);

        fail("disk full");
        assertThat(openAfterCheck()).hasSize(1);
    }

    @Test
    void a_write_off_lasts_one_day() {
        fail("disk full");
        workOrders.resolve(openAfterCheck().getFirst().id(), new Resolution("WRITE_OFF", "alice", null));
        assertThat(openAfterCheck()).isEmpty();

        jdbc.update("update work_orders set resolved_at = resolved_at - interval '24 hours'");

        assertThat(openAfterCheck()).hasSize(1);
    }

    private void fail(String error) {
        jdbc.update("""
                insert into backup_status (expected_every, failed_at, error, same_machine) values ('1 hour', now(), ?, true)
                on conflict (id) do update set failed_at = now(), error = excluded.error
                """, error);
    }

    private List<WorkOrder> openAfterCheck() {
        jobs.check();
        return workOrders.list(Status.OPEN, "BACKUP_FAILING", null, 10);
    }

    private long published(String type) {
        return jdbc.queryForObject("select count(*) from outbox where event_type like ?", Long.class, "%" + type);
    }
}
