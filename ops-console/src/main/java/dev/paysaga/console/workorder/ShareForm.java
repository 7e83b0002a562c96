package dev.paysaga.console.workorder;

import dev.paysaga.events.Amounts;
import dev.paysaga.saga.Names;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.util.MultiValueMap;

/** What a line pays of each invoice, as the operator has typed it. */
public record ShareForm(List<Entry> entries) {

    private static final int SPARE_ROWS = 2;

    public record Entry(String reference, String amount) {}

    /** From the raw parameters, because Spring would split a single "20,00" into a list. Empty if the form has no such fields. */
    static Optional<ShareForm> of(MultiValueMap<String, String> parameters) {
        var entries = new ArrayList<Entry>();
        for (int row = 0; parameters.getFirst("reference" + row) instanceof String reference; row++) {
            var entry = new Entry(
                    Names.normalized(reference),
                    Names.normalized(Objects.requireNonNullElse(parameters.getFirst("share" + row), "")));
            if (!entry.reference().isEmpty() || !entry.amount().isEmpty()) {
                entries.add(entry);
            }
        }
        return parameters.containsKey("reference0") ? Optional.of(new ShareForm(entries)) : Optional.empty();
    }

    /** With empty rows for further invoices. */
    public List<Entry> rows() {
        return Stream.concat(entries.stream(), Collections.nCopies(SPARE_ROWS, new Entry("", "")).stream())
                .toList();
    }

    /**
     * A single reference without an amount gets the whole line.
     *
     * @throws NumberFormatException with a message for the operator
     */
    List<ShareCalls.Share> shares(long line, String currency) {
        return entries.stream()
                .map(entry -> new ShareCalls.Share(
                        entry.reference(),
                        entries.size() == 1 && entry.amount().isEmpty()
                                ? line
                                : Amounts.parse(entry.amount(), currency)))
                .toList();
    }
}
