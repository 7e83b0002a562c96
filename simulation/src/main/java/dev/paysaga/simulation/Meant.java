package dev.paysaga.simulation;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a refund is really meant to pay for one returned item. The refund's number carries that past the services, which never read it:
 * {@code shop-2:a=1/1+b=1/2} is meant for all of item a, and for one of the two cents of item b. A refund with a plain number is a return
 * of its own.
 */
record Meant(String item, long amount, long price) {

    private static final Map<String, List<Meant>> PARSED = new ConcurrentHashMap<>();

    static Meant whole(String item, long price) {
        return new Meant(item, price, price);
    }

    static String number(String name, List<Meant> parts) {
        return parts.isEmpty()
                ? name
                : parts.stream()
                        .map(part -> part.item + "=" + part.amount + "/" + part.price)
                        .collect(Collectors.joining("+", name + ":", ""));
    }

    static List<Meant> by(String refundNo, long amount) {
        int start = refundNo.indexOf(':') + 1;
        return start == 0
                ? List.of(whole(refundNo, amount))
                : PARSED.computeIfAbsent(
                        refundNo.substring(start),
                        parts -> Stream.of(parts.split("\\+", -1))
                                .map(part -> part.split("[=/]", -1))
                                .map(fields ->
                                        new Meant(fields[0], Long.parseLong(fields[1]), Long.parseLong(fields[2])))
                                .toList());
    }

    static boolean isFor(String item, String refundNo) {
        return by(refundNo, 1).stream().anyMatch(part -> part.item.equals(item));
    }

    static long sum(List<Meant> parts) {
        return parts.stream().mapToLong(Meant::amount).sum();
    }
}
