package dev.paysaga.cli.control;

import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.Ports;
import dev.paysaga.cli.processes.embedded.Stack;
import java.io.PrintStream;

/** Prints the addresses that a visitor opens first. */
public final class EntryPoints {
    private static final String ROW = "  %-20s %s%n";

    private EntryPoints() {}

    public static void print(PaymentSystem system, PrintStream out) {
        Ports ports = system.ports();
        boolean shop = system.alive().contains(Stack.SHOP);
        out.println();
        if (shop) {
            out.printf(ROW, "Sample shop", ports.url(Stack.SHOP));
        }
        // The shop's link is shorter than one with a token, and does not expire.
        out.printf(
                ROW, "Console, signed in", shop ? ports.url(Stack.SHOP) + "/console" : ConsoleCommand.address(system));
        out.printf(ROW, "Merchant API", ports.url("order"));
        out.printf(ROW, "API reference", ports.url("order") + "/docs");
    }
}
