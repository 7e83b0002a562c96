package dev.paysaga.inventory.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.events.OrderLine;
import dev.paysaga.events.OrderPlaced;
import dev.paysaga.events.OrderRefundFailed;
import dev.paysaga.events.PaymentDeclined;
import dev.paysaga.events.RefundCompleted;
import dev.paysaga.events.RestockLine;
import dev.paysaga.events.StockRejected;
import dev.paysaga.events.StockReleased;
import dev.paysaga.events.StockReserved;
import dev.paysaga.events.StockRestocked;
import dev.paysaga.inventory.domain.Reservation.Status;
import dev.paysaga.saga.ImpossibleTransition;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The whole table: every state against every event. Orders here are for two teas; where stock was committed, refund R1 has
 * put one of them back. A shelf is written onHand/reserved, a missing one as "none".
 */
class ReactionsTest {

    private static final String TABLE = """
            # status       | event                 | shelf | becomes    | shelf | announced
            UNSEEN         | OrderPlaced           | 5/0   | RESERVED   | 5/2   | StockReserved
            UNSEEN         | OrderPlaced           | 5/3   | RESERVED   | 5/5   | StockReserved
            UNSEEN         | OrderPlaced           | 5/4   | REJECTED   | 5/4   | StockRejected OUT_OF_STOCK tea
            UNSEEN         | OrderPlaced           | none  | REJECTED   | none  | StockRejected UNKNOWN_SKU tea
            RESERVED       | OrderPlaced           | 5/2   | RESERVED   | 5/2   | StockReserved
            COMMITTED      | OrderPlaced           | 4/0   | COMMITTED  | 4/0   |
            RELEASED (OC)  | OrderPlaced           | 5/0   | RELEASED   | 5/0   | StockRejected ORDER_CANCELED null
            RELEASED (PD)  | OrderPlaced           | 5/0   | RELEASED   | 5/0   | StockRejected ORDER_CANCELED null
            REJECTED       | OrderPlaced           | 5/0   | REJECTED   | 5/0   | StockRejected OUT_OF_STOCK tea
            REFUSED        | OrderPlaced           | 5/0   | REFUSED    | 5/0   | StockRejected ORDER_CANCELED null

            UNSEEN         | OrderConfirmed        | 5/0   | impossible |       |
            RESERVED       | OrderConfirmed        | 5/2   | COMMITTED  | 3/0   | StockCommitted
            COMMITTED      | OrderConfirmed        | 4/0   | COMMITTED  | 4/0   | StockCommitted
            RELEASED (OC)  | OrderConfirmed        | 5/0   | impossible |       |
            RELEASED (PD)  | OrderConfirmed        | 5/0   | impossible |       |
            REJECTED       | OrderConfirmed        | 5/0   | impossible |       |
            REFUSED        | OrderConfirmed        | 5/0   | impossible |       |

            UNSEEN         | OrderCanceled         | 5/0   | REFUSED    | 5/0   | StockReleased REFUSED_IN_ADVANCE ORDER_CANCELED
            RESERVED       | OrderCanceled         | 5/2   | RELEASED   | 5/0   | StockReleased RELEASED ORDER_CANCELED
            COMMITTED      | OrderCanceled         | 4/0   | impossible |       |
            RELEASED (OC)  | OrderCanceled         | 5/0   | RELEASED   | 5/0   | StockReleased RELEASED ORDER_CANCELED
            RELEASED (PD)  | OrderCanceled         | 5/0   | RELEASED   | 5/0   | StockReleased NOTHING_TO_UNDO ORDER_CANCELED
            REJECTED       | OrderCanceled         | 5/0   | REJECTED   | 5/0   | StockReleased NOTHING_TO_UNDO ORDER_CANCELED
            REFUSED        | OrderCanceled         | 5/0   | REFUSED    | 5/0   | StockReleased REFUSED_IN_ADVANCE ORDER_CANCELED

            UNSEEN         | PaymentDeclined       | 5/0   | impossible |       |
            RESERVED       | PaymentDeclined       | 5/2   | RELEASED   | 5/0   | StockReleased RELEASED PAYMENT_DECLINED
            COMMITTED      | PaymentDeclined       | 4/0   | impossible |       |
            RELEASED (OC)  | PaymentDeclined       | 5/0   | RELEASED   | 5/0   |
            RELEASED (PD)  | PaymentDeclined       | 5/0   | RELEASED   | 5/0   |
            REJECTED       | PaymentDeclined       | 5/0   | REJECTED   | 5/0   |
            REFUSED        | PaymentDeclined       | 5/0   | REFUSED    | 5/0   |

            UNSEEN         | RefundCompleted R2: 1 | 5/0   | impossible |       |
            RESERVED       | RefundCompleted R2: 1 | 5/2   | impossible |       |
            COMMITTED      | RefundCompleted R2: 1 | 4/0   | COMMITTED  | 5/0   | StockRestocked R2 tea 1
            COMMITTED      | RefundCompleted R2: 0 | 4/0   | COMMITTED  | 4/0   |
            COMMITTED      | RefundCompleted R1: 1 | 4/0   | COMMITTED  | 4/0   |
            COMMITTED      | RefundCompleted R2: 2 | 4/0   | impossible |       |
            RELEASED (OC)  | RefundCompleted R2: 1 | 5/0   | impossible |       |
            RELEASED (PD)  | RefundCompleted R2: 1 | 5/0   | impossible |       |
            REJECTED       | RefundCompleted R2: 1 | 5/0   | impossible |       |
            REFUSED        | RefundCompleted R2: 1 | 5/0   | impossible |       |
            """;

    private static final List<String> EVENTS =
            List.of("OrderPlaced", "OrderConfirmed", "OrderCanceled", "PaymentDeclined", "RefundCompleted");

    private static final UUID ORDER = new UUID(0x7000, 1);
    private static final String MERCHANT = "tea-house";

    @ParameterizedTest(name = "{0}, shelf {2}, {1}: becomes {3}, shelf {4}, announces {5}")
    @CsvSource(delimiter = '|', textBlock = TABLE)
    void reacts(
            String status,
            String event,
            String shelf,
            String becomes,
            @Nullable String after,
            @Nullable String announced) {
        if (becomes.equals("impossible")) {
            assertThatThrownBy(() -> decide(event, reservation(status), shelves(shelf)))
                    .isInstanceOf(ImpossibleTransition.class);
        } else {
            Decision decision = decide(event, reservation(status), shelves(shelf));
            assertThat(decision.reservation().status()).isEqualTo(Status.valueOf(becomes));
            assertThat(decision.shelves()).isEqualTo(shelves(String.valueOf(after)));
            assertThat(decision.events().stream().map(ReactionsTest::text))
                    .isEqualTo(Stream.ofNullable(announced).toList());
        }
    }

    @Test
    void the_table_has_a_row_for_every_state_and_event() {
        var rows = TABLE.lines()
                .filter(row -> row.contains("|") && !row.startsWith("#"))
                .map(row -> row.split("\\|"))
                .map(row -> firstWord(row[0]) + " x " + firstWord(row[1]))
                .collect(Collectors.toSet());

        assertThat(rows)
                .isEqualTo(Arrays.stream(Status.values())
                        .flatMap(status -> EVENTS.stream().map(event -> status + " x " + event))
                        .collect(Collectors.toSet()));
    }

    @Test
    void every_event_with_a_reaction_is_in_the_table() {
        assertThat(Arrays.stream(Reactions.class.getDeclaredMethods())
                        .filter(method -> method.getName().equals("on"))
                        .map(method -> method.getParameterTypes()[0].getSimpleName()))
                .containsExactlyInAnyOrderElementsOf(EVENTS);
    }

    @Test
    void an_order_is_reserved_completely_or_not_at_all() {
        Shelves shelves = new Shelves(Map.of("tea", new Shelf("tea", 5, 0), "cup", new Shelf("cup", 1, 1)));

        Decision decision = Reactions.on(placed(line("tea", 2), line("cup", 1)), unseen(), shelves);

        assertThat(decision.shelves()).isEqualTo(shelves);
        assertThat(text(decision.events().getFirst())).isEqualTo("StockRejected OUT_OF_STOCK cup");
    }

    @Test
    void a_rejection_names_the_first_line_with_too_few_units() {
        Decision decision = Reactions.on(placed(line("zebra", 1), line("apple", 1)), unseen(), new Shelves(Map.of()));

        assertThat(text(decision.events().getFirst())).isEqualTo("StockRejected UNKNOWN_SKU zebra");
    }

    @Test
    void lines_of_one_product_are_added_up() {
        Decision decision = Reactions.on(placed(line("tea", 3), line("tea", 3)), unseen(), shelves("5/0"));

        assertThat(text(decision.events().getFirst())).isEqualTo("StockRejected OUT_OF_STOCK tea");
    }

    @ParameterizedTest(name = "shelves {0}, ordered {1}: {2}")
    @CsvSource(delimiter = '|', textBlock = """
            'tea'        | 'tea '      | 'tea'
            'tea'        | 'te\u200Ba' | 'tea'
            'tea '       | 'tea '      | 'tea '
            'tea ,tea'   | 'tea '      | 'tea '
            'tea ,tea'   | 'tea'       | 'tea'
            'tea'        | 'tea ,tea'  | 'tea'
            'Caf\u00E9'  | 'Cafe\u0301' | 'Caf\u00E9'
            'Cafe\u0301' | 'Cafe\u0301' | 'Cafe\u0301'
            'tea'        | 'cup '      |
            """)
    void an_order_finds_a_product_as_it_is_spelled_or_in_its_normal_form(
            String stored, String ordered, @Nullable String reserved) {
        var shelves = new Shelves(
                Stream.of(stored.split(",")).collect(Collectors.toMap(sku -> sku, sku -> new Shelf(sku, 5, 0))));
        OrderLine[] lines =
                Stream.of(ordered.split(",")).map(sku -> line(sku, 1)).toArray(OrderLine[]::new);

        Decision placed = Reactions.on(placed(lines), unseen(), shelves);

        if (reserved == null) {
            assertThat(text(placed.events().getFirst())).isEqualTo("StockRejected UNKNOWN_SKU cup");
            return;
        }
        Units units = new Units(Map.of(reserved, (long) lines.length));
        assertThat(placed.reservation().units()).isEqualTo(units);

        Decision committed = Reactions.on(new OrderConfirmed(ORDER, MERCHANT), placed.reservation(), placed.shelves());
        Decision refunded = Reactions.on(
                refunded("R1", new RestockLine(lines[0].getSku(), 1L)),
                committed.reservation(),
                Restocks.NONE,
                committed.shelves());
        assertThat(refunded.restock()).contains(new Restock("R1", new Units(Map.of(reserved, 1L))));
    }

    @Test
    void a_product_at_two_prices_is_one_in_the_reservation_and_two_lines_in_the_answer() {
        List<OrderLine> basket = List.of(new OrderLine("tea", 2L, 300L), new OrderLine("tea", 1L, 150L));
        Decision decision = Reactions.on(placed(basket.toArray(OrderLine[]::new)), unseen(), shelves("5/0"));

        assertThat(decision.reservation().units()).isEqualTo(new Units(Map.of("tea", 3L)));
        assertThat(decision.events().getFirst())
                .isInstanceOfSatisfying(
                        StockReserved.class,
                        reserved -> assertThat(reserved.getLines()).isEqualTo(basket));
    }

    @Test
    void the_last_unit_is_reserved_and_the_next_is_not() {
        Decision first = Reactions.on(placed(line("tea", 1)), unseen(), shelves("1/0"));
        Decision second = Reactions.on(placed(line("tea", 1)), unseen(), first.shelves());

        assertThat(first.shelves()).isEqualTo(shelves("1/1"));
        assertThat(text(second.events().getFirst())).isEqualTo("StockRejected OUT_OF_STOCK tea");
    }

    @Test
    void stock_reserved_carries_what_account_needs_to_hold_funds() {
        OrderPlaced placed = placed(line("tea", 2));

        assertThat(Reactions.on(placed, unseen(), shelves("5/0")).events())
                .containsExactly(
                        new StockReserved(ORDER, MERCHANT, "wallet-1", "EUR", 600L, placed.getLines(), null, "T-1"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # status  | refund | teas | shelf afterwards
            COMMITTED | R2     | 1    | 5/0
            COMMITTED | R1     | 1    | 4/0
            COMMITTED | R2     | 0    | 4/0
            COMMITTED | R2     | 2    | impossible
            UNSEEN    | R2     | 0    | 4/0
            UNSEEN    | R2     | 1    | impossible
            """)
    void a_failed_refund_restocks_like_a_completed_one(String status, String refundNo, long teas, String after) {
        var plain = new OrderRefundFailed(ORDER, MERCHANT, "T-1", refundNo, "EUR", 300L, "PROVIDER_REFUSED", null);
        var failed = OrderRefundFailed.newBuilder(plain)
                .setRestocked(teas == 0 ? List.of() : List.of(new RestockLine("tea", teas)))
                .build();
        var now = new Reactions.State(reservation(status), oneTeaReturnedByR1(reservation(status)), shelves("4/0"));

        if (after.equals("impossible")) {
            assertThatThrownBy(() -> Reactions.HANDLERS.decide(failed, now)).isInstanceOf(ImpossibleTransition.class);
        } else {
            assertThat(Reactions.HANDLERS.decide(failed, now).shelves()).isEqualTo(shelves(after));
        }
    }

    @Test
    void held_units_of_a_completed_refund_are_left_to_order_service() {
        var retry = new RefundCompleted(ORDER, MERCHANT, "R2", "EUR", 300L, List.of(new RestockLine("tea", 1L)), true);
        Reservation sold = reservation("COMMITTED");

        Decision decision = Reactions.on(retry, sold, oneTeaReturnedByR1(sold), shelves("4/0"));

        assertThat(decision).isEqualTo(Decision.nothing(sold, shelves("4/0")));
    }

    @Test
    void a_refund_restocks_only_the_lines_it_names() {
        Reservation two = Reactions.on(
                        placed(line("tea", 2), line("cup", 3)),
                        unseen(),
                        new Shelves(Map.of("tea", new Shelf("tea", 5, 0), "cup", new Shelf("cup", 5, 0))))
                .reservation()
                .commit(new Units(Map.of("tea", 2L, "cup", 3L)));

        Decision decision = Reactions.on(
                refunded("R1", new RestockLine("cup", 2L)),
                two,
                Restocks.NONE,
                new Shelves(Map.of("cup", new Shelf("cup", 2, 0))));

        assertThat(decision.shelves().bySku()).isEqualTo(Map.of("cup", new Shelf("cup", 4, 0)));
        assertThat(decision.restock()).contains(new Restock("R1", new Units(Map.of("cup", 2L))));
    }

    @Test
    void a_refund_cannot_restock_what_was_not_ordered() {
        assertThatThrownBy(() -> Reactions.on(
                        refunded("R2", new RestockLine("cup", 1L)),
                        reservation("COMMITTED"),
                        Restocks.NONE,
                        new Shelves(Map.of("cup", new Shelf("cup", 5, 0)))))
                .isInstanceOf(ImpossibleTransition.class);
    }

    @Test
    void the_message_of_an_impossible_event_names_event_state_and_order() {
        assertThatThrownBy(() -> decide("OrderCanceled", reservation("COMMITTED"), shelves("4/0")))
                .hasMessage("OrderCanceled cannot follow COMMITTED (reservation of order " + ORDER + ")");
    }

    private static Decision decide(String event, Reservation now, Shelves shelves) {
        return switch (firstWord(event)) {
            case "OrderPlaced" -> Reactions.on(placed(line("tea", 2)), now, shelves);
            case "OrderConfirmed" -> Reactions.on(new OrderConfirmed(ORDER, MERCHANT), now, shelves);
            case "OrderCanceled" -> Reactions.on(new OrderCanceled(ORDER, MERCHANT, "TIMED_OUT"), now, shelves);
            case "PaymentDeclined" ->
                Reactions.on(new PaymentDeclined(ORDER, MERCHANT, "INSUFFICIENT_FUNDS"), now, shelves);
            case "RefundCompleted" -> Reactions.on(refunded(event), now, oneTeaReturnedByR1(now), shelves);
            default -> throw new IllegalArgumentException(event);
        };
    }

    private static Reservation reservation(String status) {
        Reservation reserved = unseen().reserve(new Units(Map.of("tea", 2L)));
        return switch (status) {
            case "UNSEEN" -> unseen();
            case "RESERVED" -> reserved;
            case "COMMITTED" -> reserved.commit(reserved.units());
            case "RELEASED (OC)" -> reserved.release(Reason.ORDER_CANCELED);
            case "RELEASED (PD)" -> reserved.release(Reason.PAYMENT_DECLINED);
            case "REJECTED" -> unseen().reject(reserved.units(), new Shelves.Shortage(Reason.OUT_OF_STOCK, "tea"));
            case "REFUSED" -> unseen().refuse();
            default -> throw new IllegalArgumentException(status);
        };
    }

    private static Restocks oneTeaReturnedByR1(Reservation now) {
        return now.status() == Status.COMMITTED
                ? Restocks.NONE.with(new Restock("R1", new Units(Map.of("tea", 1L))))
                : Restocks.NONE;
    }

    private static Shelves shelves(String onHandSlashReserved) {
        if (onHandSlashReserved.equals("none")) {
            return new Shelves(Map.of());
        }
        String[] counts = onHandSlashReserved.split("/");
        return new Shelves(Map.of("tea", new Shelf("tea", Long.parseLong(counts[0]), Long.parseLong(counts[1]))));
    }

    private static Reservation unseen() {
        return Reservation.unseen(ORDER, MERCHANT);
    }

    private static OrderPlaced placed(OrderLine... lines) {
        long amount = Arrays.stream(lines)
                .mapToLong(line -> line.getQuantity() * line.getUnitPrice())
                .sum();
        return new OrderPlaced(ORDER, MERCHANT, "T-1", "wallet-1", "EUR", amount, List.of(lines));
    }

    private static OrderLine line(String sku, long quantity) {
        return new OrderLine(sku, quantity, 300L);
    }

    /** From texts such as "RefundCompleted R2: 1", where 1 is the number of teas to restock. */
    private static RefundCompleted refunded(String words) {
        String[] parts = words.split("[ :]+");
        long teas = Long.parseLong(parts[2]);
        return teas == 0 ? refunded(parts[1], new RestockLine[0]) : refunded(parts[1], new RestockLine("tea", teas));
    }

    private static RefundCompleted refunded(String refundNo, RestockLine... lines) {
        return new RefundCompleted(ORDER, MERCHANT, refundNo, "EUR", 300L, List.of(lines));
    }

    private static String text(SpecificRecord event) {
        String name = event.getSchema().getName();
        return switch (event) {
            case StockRejected e -> name + " " + e.getReason() + " " + e.getSku();
            case StockReleased e -> name + " " + e.getOutcome() + " " + e.getAnswers();
            case StockRestocked e ->
                name + " " + e.getRefundNo()
                        + e.getRestock().stream()
                                .map(line -> " " + line.getSku() + " " + line.getQuantity())
                                .collect(Collectors.joining());
            default -> name;
        };
    }

    private static String firstWord(String text) {
        return text.strip().split(" ")[0];
    }
}
