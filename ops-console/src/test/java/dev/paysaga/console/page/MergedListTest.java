package dev.paysaga.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.console.client.Reply;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MergedListTest {

    private record Item(UUID id, Instant at) {}

    @Test
    void each_row_of_all_services_is_on_exactly_one_page() {
        List<Item> order = items(1, 70);
        List<Item> account = items(2, 45);
        var seen = new ArrayList<Item>();
        String next = "";
        int pages = 0;
        do {
            Cursor cursor = Cursor.parse(next);
            MergedList<Item> page = merge(cursor, after(order, "order", cursor), after(account, "account", cursor));
            page.rows().forEach(row -> seen.add(row.item()));
            next = page.next();
            pages++;
        } while (next != null);

        assertThat(pages).isEqualTo(3);
        assertThat(seen).hasSize(115).doesNotHaveDuplicates().isSortedAccordingTo((a, b) -> a.at().compareTo(b.at()));
    }

    @Test
    void a_service_without_an_answer_is_named() {
        var down = new Reply<List<Item>>("account", 0, null, "is down");

        MergedList<Item> page = merge(Cursor.parse(null), new Reply<>("order", 200, items(1, 2), null), down);

        assertThat(page.rows()).hasSize(2);
        assertThat(page.next()).isNull();
        assertThat(page.missing()).containsExactly(down);
    }

    private static MergedList<Item> merge(Cursor cursor, Reply<List<Item>> first, Reply<List<Item>> second) {
        return MergedList.of(
                List.of(first, second),
                cursor,
                MergedList.SIZE,
                items -> items,
                items -> items.size() == MergedList.SIZE,
                Item::id,
                Item::at);
    }

    /** A page of a service: 50 rows after the cursor. */
    private static Reply<List<Item>> after(List<Item> all, String service, Cursor cursor) {
        UUID last = cursor.last().get(service);
        int from = last == null
                ? 0
                : IntStream.range(0, all.size())
                                .filter(i -> all.get(i).id().equals(last))
                                .findFirst()
                                .orElseThrow()
                        + 1;
        List<Item> page = all.subList(from, Math.min(all.size(), from + MergedList.SIZE));
        return new Reply<>(service, 200, page, null);
    }

    private static List<Item> items(int service, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new Item(new UUID(service, i), Instant.ofEpochSecond(100L * i + service)))
                .toList();
    }
}
