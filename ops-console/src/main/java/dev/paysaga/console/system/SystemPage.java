package dev.paysaga.console.system;

import dev.paysaga.console.client.Operator;
import dev.paysaga.console.page.Pages;
import dev.paysaga.console.shared.SystemProperties;
import dev.paysaga.console.system.LocalProcesses.LocalProcess;
import dev.paysaga.console.system.SystemReader.SystemState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.servlet.View;

/** Whether each service is healthy, publishes its events, and handles those of the others. */
@Controller
@RequestMapping("/system")
public class SystemPage {

    private final Pages pages;
    private final SystemReader system;
    private final GuestJobs guests;
    private final ObjectProvider<LocalProcesses> processes;
    private final ObjectProvider<TrafficPages> traffic;
    private final boolean composeDemo;

    SystemPage(
            Pages pages,
            SystemReader system,
            GuestJobs guests,
            ObjectProvider<LocalProcesses> processes,
            ObjectProvider<TrafficPages> traffic,
            SystemProperties properties) {
        this.composeDemo = properties.composeDemo();
        this.pages = pages;
        this.system = system;
        this.guests = guests;
        this.processes = processes;
        this.traffic = traffic;
    }

    /**
     * A replica.
     *
     * @param anchor for links to it: the service, or the name of the process; null for further replicas
     * @param process null unless it can be killed and started here
     * @param stoppedGuest whether it is a guest that does not run, which is no failure
     */
    public record Row(
            @Nullable String anchor,
            Instance instance,
            @Nullable LocalProcess process,
            boolean stoppedGuest) {}

    /**
     * What the page shows.
     *
     * @param servers the databases, broker and registry of the embedded stack; empty elsewhere
     * @param traffic null outside the embedded stack
     * @param composeDemo whether to name Docker's commands in place of the embedded stack's buttons
     */
    public record Content(
            List<Row> rows,
            Map<String, Long> lag,
            List<LocalProcess> servers,
            TrafficPages.@Nullable Content traffic,
            boolean composeDemo) {

        /** Whether this is the embedded stack. */
        public boolean isLocal() {
            return !servers.isEmpty();
        }
    }

    @GetMapping
    View show() {
        return pages.show("system", content());
    }

    /** The part that changes. */
    @GetMapping("/state")
    View state() {
        return pages.show("part/system", content());
    }

    private Content content() {
        SystemState state = system.read(Operator.current().token());
        LocalProcesses local = processes.getIfAvailable();
        List<LocalProcess> all = local == null ? List.of() : local.list();
        var anchors = new HashSet<String>();
        var rows = new ArrayList<Row>();
        for (Instance instance : state.instances()) {
            LocalProcess process = all.stream()
                    .filter(one -> isSame(one, instance))
                    .findFirst()
                    .orElse(null);
            String anchor = process == null ? instance.service() : process.name();
            rows.add(new Row(anchors.add(anchor) ? anchor : null, instance, process, false));
        }
        if (guests.guest() instanceof Guest guest) {
            rows.add(new Row(guest.name(), guest.instance(), null, guest.isStopped()));
        }
        List<LocalProcess> servers = all.stream()
                .filter(process -> rows.stream().noneMatch(row -> Objects.equals(row.process(), process)))
                .toList();
        TrafficPages generator = traffic.getIfAvailable();
        return new Content(
                rows, state.consumerLag(), servers, generator == null ? null : generator.content(), composeDemo);
    }

    private static boolean isSame(LocalProcess process, Instance instance) {
        String address = instance.address();
        return address != null && address.endsWith(":" + process.port());
    }
}
