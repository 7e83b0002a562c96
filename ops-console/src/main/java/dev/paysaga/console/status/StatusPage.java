package dev.paysaga.console.status;

import dev.paysaga.console.page.Pages;
import dev.paysaga.console.shared.SystemProperties;
import dev.paysaga.console.status.domain.Status;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.servlet.View;

/** The details behind {@code /status}: a part of the pages "Overview" and "System". */
@Controller
public class StatusPage {

    private final Pages pages;
    private final StatusJobs status;
    private final String doctor;

    StatusPage(Pages pages, StatusJobs status, SystemProperties properties) {
        this.doctor = properties.composeDemo() ? "docker compose run --rm paysaga doctor" : "./paysaga doctor";
        this.pages = pages;
        this.status = status;
    }

    /**
     * @param status null before the first check
     * @param doctor the command that gives advice
     */
    public record Content(@Nullable Status status, String doctor) {}

    @GetMapping("/system/status")
    View show() {
        return pages.show("part/status", new Content(status.latest(), doctor));
    }
}
