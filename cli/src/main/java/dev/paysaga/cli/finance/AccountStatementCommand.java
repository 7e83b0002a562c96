package dev.paysaga.cli.finance;

import static dev.paysaga.cli.client.LedgerClient.parameter;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "account-statement",
        description = "Exports an account's opening balance, transfers and closing balance for a period.")
public final class AccountStatementCommand extends ExportCommand {

    enum Format {
        CSV,
        JSON
    }

    @Parameters(paramLabel = "MERCHANT/ACCOUNT", description = "Such as acme/shop, or '~/SUSPENSE-EUR' in quotes.")
    private String account = "";

    @Option(names = "--format", paramLabel = "csv|json", description = "Default: csv.")
    private Format format = Format.CSV;

    @Override
    public Integer call() {
        String[] parts = account.strip().split("/", 2);
        if (parts.length < 2 || parts[0].isEmpty()) {
            throw usageError("Expected MERCHANT/ACCOUNT, but got " + account + ". Quote a name that starts with ~.");
        }
        return export("v1/accounts/statement?format=" + format + parameter("merchantId", parts[0])
                + parameter("accountId", parts[1]));
    }
}
