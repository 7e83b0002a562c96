package dev.paysaga.simulation;

import static java.util.Objects.requireNonNull;

import dev.paysaga.explorer.Exploration;
import dev.paysaga.explorer.Explorer;
import dev.paysaga.explorer.Violation;
import dev.paysaga.simulation.Mutants.Redundant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes {@code docs/reference/safeguards.md}: what goes wrong without each safeguard. */
final class SafeguardsDocument {

    private SafeguardsDocument() {}

    /** @param found the exploration without each safeguard, by name */
    static String text(Map<String, Exploration> found) {
        var text = new StringBuilder("""
                # Safeguards

                Rules in the decisions of the services that keep money and stock correct. The simulation removes one rule at a time and
                searches for the first error. This page is generated from the results; a stale copy fails the build, and so does a rule
                whose removal causes no error.

                For card orders, the provider loses, delays, fails and refuses calls. The simulation assumes that an inquiry shows the provider's
                current state, that a request does not outlive its idempotency key in the network, and that one worker at a time commits
                for a payment. The worker's lease is SQL, which account-service's integration tests cover. For CHECKOUT orders, the payer can also
                pay at once, or by a method that the provider decides at any later time.

                ## How to read the table

                Example: without rule 9, the simulation finds an error after 11 states. The shortest way to it has 4 moves, such as the
                delivery of an event. The error is `impossible event: order CREATED x PaymentAuthorized`: PaymentAuthorized reaches an
                order in the state CREATED, and the service would park it.

                | error | meaning |
                | --- | --- |
                | `impossible event: SERVICE STATE x EVENT` | the service does not accept the event in this state, and parks it |
                | `invalid state after SERVICE STATE x EVENT` | the event leads to a state that its own checks refuse |
                | `INVARIANT: DETAIL` | an invariant between the services does not hold |

                ## Rules and errors without them

                | | rule | error without it | states | moves |
                | --- | --- | --- | ---: | ---: |
                """);
        var numbers = new ArrayList<String>();
        for (Mutant mutant : Mutants.all()) {
            numbers.add(mutant.safeguard());
            Exploration without = exploration(found, mutant);
            Violation violation = requireNonNull(without.violation(), mutant.safeguard());
            text.append("| ").append(numbers.size()).append(" | ").append(mutant.safeguard());
            text.append(" | ").append(error(violation));
            text.append(" | ")
                    .append(without.states())
                    .append(" | ")
                    .append(violation.trace().size());
            text.append(" |\n");
        }
        text.append("""

                ## Common mistakes

                Plausible rules that are wrong, and the numbers of the rules above that they break. A rule that begins with … continues
                the one before.

                | wrong rule | breaks |
                | --- | --- |
                """);
        for (Misreading misreading : Misreading.all()) {
            text.append("| ").append(misreading.rule()).append(" | ");
            text.append(misreading.safeguards().stream()
                    .map(safeguard -> String.valueOf(numbers.indexOf(safeguard) + 1))
                    .collect(Collectors.joining(", ")));
            text.append(" |\n");
        }
        text.append("""

                ## Redundant rules

                Removing one of these causes no error, because another rule has the same effect. All states were explored.

                | rule | states | why it is redundant, and why it is kept |
                | --- | ---: | --- |
                """);
        for (Redundant redundant : Mutants.redundant()) {
            text.append("| ").append(redundant.mutant().safeguard());
            text.append(" | ").append(exploration(found, redundant.mutant()).states());
            text.append(" | ").append(redundant.conclusion()).append(" |\n");
        }
        return text.toString();
    }

    /** Without the states of other sagas, which depend on the order of the search. */
    private static String error(Violation violation) {
        if (!violation.invariant().equals(Explorer.IMPOSSIBLE)) {
            return violation.invariant() + ": " + violation.detail().replaceFirst(" \\(order .*", "");
        }
        String cell = violation.detail().replaceFirst(", .*", "");
        boolean guarded = violation.detail().contains(", IllegalArgumentException: ");
        return guarded ? "invalid state after " + cell : "impossible event: " + cell;
    }

    private static Exploration exploration(Map<String, Exploration> found, Mutant mutant) {
        return requireNonNull(found.get(mutant.safeguard()), mutant.safeguard());
    }

    /** The names of all safeguards that misreadings refer to. */
    static List<String> ofMisreadings() {
        return Misreading.all().stream()
                .flatMap(misreading -> misreading.safeguards().stream())
                .toList();
    }
}
