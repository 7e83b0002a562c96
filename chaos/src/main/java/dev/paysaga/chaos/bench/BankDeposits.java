package dev.paysaga.chaos.bench;

import dev.paysaga.cli.processes.Sql;
import dev.paysaga.sandbox.BankStatement;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Deposits to a merchant's account, and the bank statement that confirms them. They are written to the database directly, because
 * requests would take longer than the measurement.
 */
record BankDeposits(String merchant, LocalDate date, BankStatement statement) {

    private static final String INSERT = """
            with made as (select * from unnest(?::uuid[], ?::text[], ?::bigint[]) d (id, number, amount)),
            deposited as (
                insert into deposits (merchant_id, deposit_no, account_id, amount, actor) select ?, number, 'shop', amount, 'bench' from made
            )
            insert into transfers (transfer_id, debit_account, credit_account, amount, currency, kind)
            select id, '~/EXTERNAL-EUR', ? || '/shop', amount, 'EUR', 'DEPOSIT' from made
            """;

    private static final int PER_TRANSACTION = 500;

    /** @param merchant has the MERCHANT account {@code shop} in EUR */
    static BankDeposits make(Connection account, String merchant, int count) throws SQLException {
        LocalDate today = LocalDate.now(ZoneOffset.UTC);
        var entries = new ArrayList<BankStatement.Entry>();

        for (int from = 0; from < count; from += PER_TRANSACTION) {
            int[] range = IntStream.range(from, Math.min(count, from + PER_TRANSACTION))
                    .toArray();
            String[] numbers =
                    IntStream.of(range).mapToObj(n -> merchant + "-" + n).toArray(String[]::new);
            Long[] amounts =
                    IntStream.of(range).mapToObj(n -> 500L + 100L * (n % 50)).toArray(Long[]::new);
            UUID[] ids = Stream.of(numbers)
                    .map(number -> transferId(merchant, number))
                    .toArray(UUID[]::new);
            Sql.update(account, INSERT, ids, numbers, amounts, merchant, merchant);
            for (int i = 0; i < numbers.length; i++) {
                entries.add(new BankStatement.Entry(today, amounts[i], "Top-up " + numbers[i] + " with thanks"));
            }
        }
        return new BankDeposits(merchant, today, BankStatement.balanced(merchant, "EUR", today, entries));
    }

    /** As account-service derives it. With another id, no line would match. */
    private static UUID transferId(String merchant, String depositNo) {
        try {
            byte[] name =
                    String.join("\n", "account", "DEPOSIT", merchant, depositNo).getBytes(StandardCharsets.UTF_8);
            ByteBuffer digest =
                    ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(name));
            return new UUID(0x8000L | (digest.getLong() & 0x0FFFL), Long.MIN_VALUE | (digest.getLong() >>> 2));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
