package dev.paysaga.cli.finance;

import dev.paysaga.cli.client.LedgerClient;
import dev.paysaga.cli.command.OperatorCommand;
import java.util.OptionalLong;

/** A command that calls account-service. */
abstract class LedgerCommand extends OperatorCommand {

    LedgerCommand() {
        super("account", "the base URL of account-service");
    }

    /** Digits alone, which the API reads as minor units and the console as major units. */
    static OptionalLong wholeNumber(String typed) {
        String number = typed.strip();
        return number.matches("[+-]?\\d{1,15}") ? OptionalLong.of(Long.parseLong(number)) : OptionalLong.empty();
    }

    final LedgerClient ledger() {
        return LedgerClient.of(client());
    }
}
