package dev.paysaga.saga.relay;

import io.debezium.connector.postgresql.connection.LogicalDecodingMessage;
import io.debezium.connector.postgresql.connection.Lsn;
import io.debezium.connector.postgresql.connection.ReplicationConnection;
import io.debezium.connector.postgresql.connection.ReplicationMessage;
import io.debezium.connector.postgresql.connection.ReplicationMessage.Operation;
import io.debezium.connector.postgresql.connection.ReplicationStream;
import io.debezium.connector.postgresql.connection.ReplicationStream.ReplicationMessageProcessor;
import io.debezium.connector.postgresql.connection.WalPositionLocator;
import io.debezium.connector.postgresql.spi.SlotCreationResult;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.ExecutorService;

/**
 * Where Debezium hands outbox rows to the relay. This is its replication connection with two differences. Decoded rows go straight to the
 * {@link RelayTerm}, and never become Debezium events. And it waits for the server's input, where Debezium asks for it in a loop.
 *
 * <p>Debezium gets only the messages before which everything is done. It makes an event of each, and confirms the event's position to the
 * server, which can then remove its log up to there.
 */
@SuppressWarnings("try") // close() of Debezium's interfaces throws Exception
record OutboxReplicationConnection(ReplicationConnection debezium, ChangeStream changes)
        implements ReplicationConnection {

    /** Debezium stops between two reads. So this must be well below {@code executor.shutdown.timeout.ms}. */
    private static final int MAX_WAIT_MILLIS = 250;

    /**
     * Called for each message that Debezium has decoded from the write-ahead log. The beginnings and ends of transactions are dropped:
     * Debezium would count them as filtered events and warn that the slot does not advance.
     */
    private static void handOver(ReplicationMessage message, RelayTerm term, ReplicationMessageProcessor events)
            throws SQLException, InterruptedException {
        if (message.getOperation() == Operation.INSERT) {
            int transaction = (int) message.getTransactionId().orElseThrow();
            if (message.isSkippedMessage()) {
                term.unreadableRow(transaction);
            } else {
                term.row(transaction, OutboxRow.of(message));
            }
        } else if (message instanceof LogicalDecodingMessage mark
                && term.message(mark.getPrefix(), mark.getContent())) {
            events.process(message);
        }
    }

    @Override
    public ReplicationStream startStreaming(WalPositionLocator position) throws SQLException, InterruptedException {
        return new OutboxStream(debezium.startStreaming(position), changes);
    }

    @Override
    public ReplicationStream startStreaming(Lsn offset, WalPositionLocator position)
            throws SQLException, InterruptedException {
        return new OutboxStream(debezium.startStreaming(offset, position), changes);
    }

    @Override
    public Optional<SlotCreationResult> createReplicationSlot() throws SQLException {
        return debezium.createReplicationSlot();
    }

    @Override
    public void initConnection() throws SQLException, InterruptedException {
        debezium.initConnection();
    }

    @Override
    public boolean isConnected() throws SQLException {
        return debezium.isConnected();
    }

    @Override
    public void reconnect() throws SQLException {
        debezium.reconnect();
    }

    @Override
    public void close() throws Exception {
        debezium.close();
    }

    private record OutboxStream(ReplicationStream stream, ChangeStream changes) implements ReplicationStream {

        /** @return always true: after five times false Debezium would pause without reading */
        @Override
        public boolean readPending(ReplicationMessageProcessor events) throws SQLException, InterruptedException {
            try {
                if (!stream.readPending(message -> handOver(message, changes.term, events))
                        && changes.term.caughtUp()
                        && changes.awaitInput(MAX_WAIT_MILLIS)) {
                    stream.readPending(message -> handOver(message, changes.term, events));
                }
                return true;
            } catch (SQLException | RuntimeException e) {
                changes.readingFailed(e);
                throw e;
            }
        }

        @Override
        public void read(ReplicationMessageProcessor events) {
            throw new UnsupportedOperationException("Debezium reads with readPending only");
        }

        @Override
        public void flushLsn(Lsn lsn) throws SQLException {
            stream.flushLsn(lsn);
        }

        @Override
        public Lsn lastReceivedLsn() {
            return stream.lastReceivedLsn();
        }

        @Override
        public Lsn startLsn() {
            return stream.startLsn();
        }

        @Override
        public void startKeepAlive(ExecutorService executor) {
            stream.startKeepAlive(executor);
        }

        @Override
        public void stopKeepAlive() {
            stream.stopKeepAlive();
        }

        @Override
        public void close() throws Exception {
            stream.close();
        }
    }
}
