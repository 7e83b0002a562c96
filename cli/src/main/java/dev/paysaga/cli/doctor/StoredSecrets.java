package dev.paysaga.cli.doctor;

import dev.paysaga.cli.doctor.domain.Finding;
import dev.paysaga.cli.doctor.domain.KeyRules;
import dev.paysaga.cli.doctor.domain.KeyRules.Secret;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Sql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/**
 * The encrypted secrets in the database of a service.
 *
 * @param keyFile the name of their key file in the folder of secrets
 * @param query selects the id and the content of each
 */
record StoredSecrets(String service, String keyFile, String query) {

    static final List<StoredSecrets> ALL = List.of(
            new StoredSecrets("account", "provider-keys", "select provider_account_id, secrets from provider_accounts"),
            new StoredSecrets("notification", "webhook-keys", """
                    select secret_id, sealed from webhook_secrets where expires_at is null or expires_at > now()
                    union all select endpoint_id, sealed from webhook_headers
                    """));

    Finding check(Databases databases, Path folder) throws SQLException, IOException {
        Path file = folder.resolve(keyFile);
        try (Connection db = databases.connect(service)) {
            return KeyRules.fit(
                    keyFile,
                    Files.exists(file) ? Files.readString(file) : "",
                    service,
                    Sql.list(db, query, row -> new Secret(row.getObject(1, UUID.class), row.getBytes(2))));
        }
    }
}
