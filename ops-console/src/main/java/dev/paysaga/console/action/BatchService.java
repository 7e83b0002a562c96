package dev.paysaga.console.action;

import dev.paysaga.console.action.ActionService.Command;
import dev.paysaga.console.client.Operator;
import dev.paysaga.console.signin.OperatorSessions;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Carries out several actions of one person, one after the other. All are recorded before the first call, so that after a crash the
 * person can go on with the rest.
 */
@Component
public final class BatchService implements DisposableBean {

    /** The most actions of a batch: as many as a list shows. */
    public static final int LONGEST = 50;

    private static final Logger log = LoggerFactory.getLogger(BatchService.class);

    private final ActionService actions;
    private final ActionStore store;
    private final OperatorSessions sessions;
    private final TransactionOperations transaction;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    BatchService(
            ActionService actions, ActionStore store, OperatorSessions sessions, TransactionOperations transaction) {
        this.sessions = sessions;
        this.actions = actions;
        this.store = store;
        this.transaction = transaction;
    }

    /** Records these actions, and returns while they are carried out. */
    public void start(UUID batch, List<Command> commands, Operator operator) {
        if (commands.size() > LONGEST) {
            throw new IllegalArgumentException("a batch has at most " + LONGEST + " actions");
        }
        boolean retry = isKnown(batch);
        transaction.executeWithoutResult(
                status -> commands.forEach(command -> actions.record(command, operator, batch)));
        threads.execute(() -> run(batch, operator, retry));
    }

    /** Whether this batch was started before: its form was sent twice. */
    public boolean isKnown(UUID batch) {
        return !store.inBatch(batch).isEmpty();
    }

    /** Sends those actions of a batch whose outcome is not known. The others stay as they are. */
    public void goOn(UUID batch, Operator operator) {
        threads.execute(() -> run(batch, operator, true));
    }

    private void run(UUID batch, Operator operator, boolean retry) {
        for (RecordedAction action : store.inBatch(batch)) {
            if (Thread.currentThread().isInterrupted()) {
                return;
            }
            if (action.actor().equals(operator.subject())) {
                try {
                    if (sessions.unlessDemoted(operator) instanceof Operator current) {
                        actions.send(action.id(), current, retry);
                    } else if (!retry) {
                        String why = "Not sent, because " + operator.subject() + " was removed or demoted.";
                        store.answer(action.id(), HttpStatus.FORBIDDEN.value(), why, null);
                    }
                } catch (RuntimeException e) {
                    log.warn(
                            "Could not carry out action {} of batch {}; its page offers to go on",
                            action.id(),
                            batch,
                            e);
                }
            }
        }
    }

    /** Interrupts what is in progress: it stays open, and can be sent again. */
    @Override
    public void destroy() {
        threads.shutdownNow();
    }
}
