package dev.paysaga.notification.store;

import dev.paysaga.notification.domain.Notification;
import dev.paysaga.saga.ops.StatementSection;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The recorded notifications, for reconciliation. */
@Configuration(proxyBeanMethods = false)
class NotificationStatement {

    @Bean
    static StatementSection orderSampleOfStatement() {
        return new StatementSection("orderSample", """
                select order_id as id
                  from notifications
                 where order_id >= :fromId and order_id < :toId and uuid_hash(order_id) % 1000 = 0
                """);
    }

    @Bean
    static StatementSection notificationsOfStatement() {
        return new StatementSection("notifications", """
                select notification_id, order_id, merchant_id, out_trade_no, kind, refund_no, recorded_at
                  from notifications
                 where order_id >= :fromId and order_id < :toId and kind not in (%s)
                """.formatted(cardKinds()));
    }

    @Bean
    static StatementSection cardNotificationsOfStatement() {
        return new StatementSection("cardNotifications", """
                select notification_id, order_id, merchant_id, out_trade_no, kind, refund_no as reference, recorded_at
                from notifications
                where order_id >= :fromId and order_id < :toId and kind in (%s)
                """.formatted(cardKinds()));
    }

    private static String cardKinds() {
        return Arrays.stream(Notification.Kind.values())
                .filter(Notification.Kind::isCardOnly)
                .map(kind -> "'" + kind + "'")
                .collect(Collectors.joining(", "));
    }
}
