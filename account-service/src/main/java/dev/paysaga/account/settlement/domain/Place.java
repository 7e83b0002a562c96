package dev.paysaga.account.settlement.domain;

import dev.paysaga.statements.Line;
import java.util.ArrayList;
import java.util.List;

/** A line with the balance before it. Two payments rarely share all three. */
record Place(long balance, long amount, int textHash) {

    static List<Place> of(long opening, List<Line> lines) {
        var places = new ArrayList<Place>();
        long balance = opening;
        for (Line line : lines) {
            places.add(new Place(balance, line.amount(), NewEntry.textHash(line)));
            balance += line.amount();
        }
        return places;
    }
}
