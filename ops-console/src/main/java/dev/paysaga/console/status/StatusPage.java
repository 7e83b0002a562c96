package dev.paysaga.console.status;

import dev.paysaga.console.page.Pages;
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

    StatusPage(Pages pages, StatusJobs status) {
        this.pages = pages;
        this.status = status;
    }

    /** @param status null before the first check */
    public record Content(@Nullable Status status) {}

    @GetMapping("/system/status")
    View show() {
        return pages.show("part/status", new Content(status.latest()));
    }
}
