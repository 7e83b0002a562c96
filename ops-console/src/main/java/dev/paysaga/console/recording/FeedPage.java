package dev.paysaga.console.recording;

import dev.paysaga.console.page.CsvFile;
import dev.paysaga.console.page.CsvFile.Part;
import dev.paysaga.console.page.MergedList;
import dev.paysaga.console.page.Pages;
import dev.paysaga.reconciliation.PublishedEvent;
import java.util.List;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.View;

/**
 * Events as they are published. The page asks the console's own record every two seconds: that costs one short query, and Kafka
 * nothing, however many people watch.
 */
@Controller
@RequestMapping("/feed")
public class FeedPage {

    private static final int MOST_ROWS = 10_000;

    private final Pages pages;
    private final EventStore events;

    FeedPage(Pages pages, EventStore events) {
        this.pages = pages;
        this.events = events;
    }

    /**
     * What the page shows.
     *
     * @param only type, topic or source that the feed is limited to; empty for all
     * @param paused whether the page stays as it is
     */
    public record Content(String only, boolean paused, List<PublishedEvent> events) {}

    @GetMapping
    View show(
            @RequestParam(defaultValue = "") String only,
            @RequestParam(defaultValue = "false") boolean paused,
            @RequestParam(defaultValue = "false") boolean csv) {
        if (csv) {
            return file(only.strip());
        }
        return pages.show("feed", content(only, paused));
    }

    /** The part that changes. */
    @GetMapping("/rows")
    View rows(@RequestParam(defaultValue = "") String only) {
        return pages.show("part/feed", content(only, false));
    }

    private CsvFile file(String only) {
        List<PublishedEvent> latest = events.latest(only, MOST_ROWS);
        CsvFile file = CsvFile.of("events", after -> new Part<>(latest, null, List.of()))
                .column("id", PublishedEvent::id)
                .column("time", PublishedEvent::time)
                .column("type", PublishedEvent::type)
                .column("source", PublishedEvent::source)
                .column("topic", PublishedEvent::topic)
                .column("partition", event -> event.partition().partition())
                .column("offset", PublishedEvent::offset)
                .column("key", PublishedEvent::key)
                .read();
        return latest.size() < MOST_ROWS
                ? file
                : file.incomplete("these are only the newest " + MOST_ROWS + " events.");
    }

    private Content content(String only, boolean paused) {
        return new Content(only.strip(), paused, events.latest(only.strip(), MergedList.SIZE));
    }
}
