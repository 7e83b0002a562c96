package dev.paysaga.chaos.bench.yardstick;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Commits one order at a time, with one connection to each server. The first server also stores the idempotency keys. */
final class Coordinator {

    private final List<PreparedWrites> servers = new ArrayList<>();
    private final Connection first;
    private final PreparedStatement claim;

    /** @param urls of the databases, in the order of {@link ServiceWrites#onServers} */
    Coordinator(List<String> urls, String user, String password) throws SQLException {
        List<List<ServiceWrites>> services = ServiceWrites.onServers(urls.size());
        first = DriverManager.getConnection(urls.getFirst(), user, password);
        claim = first.prepareStatement("insert into idempotency_keys values (?, ?, ?, ?) on conflict do nothing");
        for (int i = 0; i < urls.size(); i++) {
            servers.add(new PreparedWrites(
                    i == 0 ? first : DriverManager.getConnection(urls.get(i), user, password), services.get(i)));
        }
    }

    /**
     * Stores the order with its key and response, unless the key is known.
     *
     * @return the key's response; empty if the key belongs to another request
     */
    Optional<String> place(SampleOrder order, String key, byte[] fingerprint, String response) throws SQLException {
        claim.setString(1, order.merchant());
        claim.setString(2, key);
        claim.setBytes(3, fingerprint);
        claim.setString(4, response);
        if (claim.executeUpdate() == 0) {
            return stored(order.merchant(), key, fingerprint);
        }
        if (servers.size() == 1) {
            servers.getFirst().write(order);
            first.commit();
            return Optional.of(response);
        }
        for (PreparedWrites server : servers) {
            server.write(order);
            server.prepareTransaction(order.id().toString());
        }
        for (PreparedWrites server : servers.reversed()) {
            server.commitPrepared(order.id().toString());
        }
        return Optional.of(response);
    }

    private Optional<String> stored(String merchant, String key, byte[] fingerprint) throws SQLException {
        try (PreparedStatement query = first.prepareStatement(
                "select response from idempotency_keys where scope = ? and key = ? and fingerprint = ?")) {
            query.setString(1, merchant);
            query.setString(2, key);
            query.setBytes(3, fingerprint);
            try (ResultSet row = query.executeQuery()) {
                return row.next() ? Optional.of(row.getString(1)) : Optional.empty();
            }
        } finally {
            first.rollback();
        }
    }
}
