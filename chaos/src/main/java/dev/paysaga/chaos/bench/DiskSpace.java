package dev.paysaga.chaos.bench;

import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The size of all tables at one moment, with their indexes and partitions.
 *
 * @param bytes by service and table
 */
record DiskSpace(Map<String, Long> bytes) {

    private static final String SIZES = """
            select coalesce(pg_partition_root(oid), oid::regclass)::text, sum(pg_total_relation_size(oid))
            from pg_class where relkind = 'r' and relnamespace = current_schema::regnamespace group by 1
            """;

    /** Tables that grow by fewer bytes per order count for the total only. */
    private static final int SMALLEST_SHOWN = 20;

    static DiskSpace of(Databases databases) throws SQLException {
        var bytes = new TreeMap<String, Long>();
        for (String service : Databases.ALL) {
            try (Connection connection = databases.administer(service)) {
                Sql.each(
                        connection,
                        SIZES,
                        List.of(),
                        row -> bytes.put(service + " " + row.getString(1), row.getLong(2)));
            }
        }
        return new DiskSpace(bytes);
    }

    /** Prints the growth per order since an earlier moment. */
    void printGrowth(DiskSpace earlier, int orders, Consumer<String> out) {
        out.accept("");
        out.accept("disk space per order");
        double total = 0;
        for (Map.Entry<String, Long> table : bytes.entrySet()) {
            double growth = (double) (table.getValue() - earlier.bytes.getOrDefault(table.getKey(), 0L)) / orders;
            total += growth;
            if (growth >= SMALLEST_SHOWN) {
                out.accept(line(table.getKey(), growth));
            }
        }
        out.accept(line("total", total));
    }

    private static String line(String name, double bytes) {
        return String.format(Locale.ROOT, "  %-34s %,7.0f bytes", name, bytes);
    }
}
