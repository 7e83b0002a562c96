package dev.paysaga.console.page;

import dev.paysaga.console.client.ParkedEventItem;
import dev.paysaga.console.client.Reply;
import dev.paysaga.console.client.WorkOrderItem;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One page of a list over several services, oldest first.
 *
 * @param rows at most {@link #SIZE} for a page, and {@link #FILE_SIZE} for a file
 * @param next the cursor of the next page; null if this is the last one
 * @param missing services that did not answer, with the reason; their rows are not in the list
 */
public record MergedList<T>(List<Row<T>> rows, @Nullable String next, List<Reply<?>> missing) {

    public static final int SIZE = 50;

    /** The most rows that a service returns at once. */
    public static final int FILE_SIZE = 200;

    /** A row, and the service that has it. */
    public record Row<T>(String service, T item) {}

    /**
     * Merges the answers of several services. Each was asked for the rows after {@code cursor}.
     *
     * @param items the rows of an answer
     * @param hasMore whether a service has more rows than it answered
     */
    static <P, T> MergedList<T> of(
            List<Reply<P>> replies,
            Cursor cursor,
            int size,
            Function<P, List<T>> items,
            Function<P, Boolean> hasMore,
            Function<T, UUID> id,
            Function<T, @Nullable Instant> time) {
        var all = new ArrayList<Row<T>>();
        boolean more = false;
        for (Reply<P> reply : replies) {
            P page = reply.value();
            if (page != null) {
                items.apply(page).forEach(item -> all.add(new Row<>(reply.service(), item)));
                more |= hasMore.apply(page);
            }
        }
        all.sort(Comparator.comparing(row -> Objects.requireNonNullElse(time.apply(row.item()), Instant.MAX)));
        List<Row<T>> shown = all.stream().limit(size).toList();
        boolean last = shown.size() == all.size() && !more;
        List<Map.Entry<String, UUID>> ids = shown.stream()
                .map(row -> Map.entry(row.service(), id.apply(row.item())))
                .toList();
        return new MergedList<>(
                shown,
                last ? null : cursor.after(ids).toString(),
                replies.stream()
                        .filter(reply -> reply.value() == null)
                        .<Reply<?>>map(reply -> reply)
                        .toList());
    }

    public static MergedList<WorkOrderItem> workOrders(
            List<Reply<WorkOrderItem.Page>> replies, Cursor cursor, int size) {
        return of(
                replies,
                cursor,
                size,
                WorkOrderItem.Page::workOrders,
                WorkOrderItem.Page::hasMore,
                WorkOrderItem::id,
                WorkOrderItem::openedAt);
    }

    public static MergedList<ParkedEventItem> parkedEvents(
            List<Reply<ParkedEventItem.Page>> replies, Cursor cursor, int size) {
        return of(
                replies,
                cursor,
                size,
                ParkedEventItem.Page::parkedEvents,
                ParkedEventItem.Page::hasMore,
                ParkedEventItem::id,
                ParkedEventItem::parkedAt);
    }
}
