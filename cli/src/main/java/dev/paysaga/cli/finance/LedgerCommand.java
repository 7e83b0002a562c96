package dev.paysaga.cli.finance;

import dev.paysaga.cli.client.LedgerClient;
import dev.paysaga.cli.command.OperatorCommand;
import dev.paysaga.events.Amounts;

/** A command that calls account-service. */
abstract class LedgerCommand extends OperatorCommand {

    LedgerCommand() {
        super("account", "the base URL of account-service");
    }

    /** Refuses digits alone if they have two readings: the API counts minor units, and the console major units. */
    final long balance(String option, String typed, String currency) {
        long amount = amount(option, typed, currency);
        String number = typed.strip();
        if (number.matches("[+-]?\\d{1,18}") && Long.parseLong(number) != amount) {
            throw usageError("%s: %s is ambiguous. Enter %s or %s."
                    .formatted(
                            option,
                            number,
                            Amounts.majorUnits(amount, currency),
                            Amounts.majorUnits(Long.parseLong(number), currency)));
        }
        note("Read " + option + " as " + Amounts.format(amount, currency) + ".");
        return amount;
    }

    final LedgerClient ledger() {
        return LedgerClient.of(client());
    }
}
