package dev.paysaga.account.settlement.imports;

import static java.util.Objects.requireNonNullElse;

import dev.paysaga.account.cards.CardProperties;
import dev.paysaga.account.cards.ProviderAccountService;
import dev.paysaga.account.cards.ProviderAccountStore;
import dev.paysaga.account.provider.ProviderFailure;
import dev.paysaga.account.settlement.InquiryStore;
import dev.paysaga.account.settlement.InquiryStore.Question;
import dev.paysaga.account.settlement.SettlementProperties;
import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.saga.PeriodicTask.FirstRun;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/**
 * Asks providers which payment an unmatched refund or dispute belongs to, and has that payment updated. Providers keep their events for
 * about a month, so after a longer stop only the statement shows such a change.
 */
@Component
public final class LineInquiries {

    private static final int BATCH_SIZE = 100;
    private static final int POLLS_PER_RUN = 3;
    private static final Logger log = LoggerFactory.getLogger(LineInquiries.class);

    private final InquiryStore store;
    private final FetchStore fetches;
    private final ProviderAccountStore accounts;
    private final ProviderAccountService providers;
    private final CardProperties cards;

    LineInquiries(
            InquiryStore store,
            FetchStore fetches,
            ProviderAccountStore accounts,
            ProviderAccountService providers,
            CardProperties cards) {
        this.store = store;
        this.fetches = fetches;
        this.accounts = accounts;
        this.providers = providers;
        this.cards = cards;
    }

    /** It has a thread of its own, so that a slow provider does not delay matching. */
    @Bean
    PeriodicTask lineInquiriesTask(SettlementProperties properties) {
        return new PeriodicTask(
                "line-inquiries",
                properties.poll().multipliedBy(POLLS_PER_RUN),
                FirstRun.AFTER_INTERVAL,
                PeriodicTask.loggingOutageOnce("line-inquiries", this::run));
    }

    /** After a failure, an account's other lines are postponed without a request. Never call it in a transaction. */
    public void run() {
        var failing = new HashSet<UUID>();
        for (Question question : store.due(BATCH_SIZE)) {
            if (!store.claim(question) || failing.contains(question.providerAccountId())) {
                continue;
            }
            try {
                ask(question);
            } catch (ProviderFailure e) {
                if (e.kind() != ProviderFailure.Kind.NOT_UNDERSTOOD) {
                    failing.add(question.providerAccountId());
                }
                log.warn(
                        "Statement line {} stays open until its provider names its payment: {}",
                        question.lineId(),
                        e.getMessage());
            }
        }
    }

    private void ask(Question question) throws ProviderFailure {
        if (store.inquire(question, List.of(requireNonNullElse(question.providerRef(), question.providerId())))) {
            return;
        }
        UUID account = question.providerAccountId();
        ProviderStatements.sleep(fetches.reserveRequest(account, cards.fetchGap()));
        Set<String> payment = providers
                .connect(accounts.access(account).orElseThrow(), () -> {})
                .paymentOf(question.kind(), question.providerId(), question.providerRef());
        if (!store.inquire(question, payment)) {
            store.foreign(question);
        }
    }
}
