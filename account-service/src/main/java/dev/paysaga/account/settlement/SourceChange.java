package dev.paysaga.account.settlement;

import static java.util.Objects.requireNonNullElse;

import dev.paysaga.account.settlement.domain.Source;
import dev.paysaga.saga.web.InvalidRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** New settings of a source. An absent field keeps its value, and an empty text removes it. */
record SourceChange(
        @Nullable List<@Nullable String> accountNumbers,
        @Nullable Long openingBalance,
        @Nullable String mapping,
        @Nullable String charset,
        @Nullable String payoutText,
        @Nullable String paysTo,
        @Nullable List<@Nullable String> unrelatedTexts,
        @Nullable Boolean retired) {

    /** @throws InvalidRequest with every invalid field */
    Source applyTo(Source old) {
        var fields = new SourceFields();
        return fields.checked(new Source(
                old.name(),
                old.type(),
                old.currency(),
                accountNumbers == null ? old.accountNumbers() : fields.accountNumbers(accountNumbers),
                old.startDate(),
                old.zone(),
                fields.balance("openingBalance", requireNonNullElse(openingBalance, old.openingBalance())),
                mapping == null ? old.mapping() : mapping.isEmpty() ? null : mapping,
                charset == null ? old.charset() : fields.charset(charset),
                old.providerAccountId(),
                payoutText == null ? old.payoutText() : fields.text("payoutText", payoutText),
                paysTo == null ? old.paysTo() : fields.sourceName("paysTo", paysTo),
                old.merchantId(),
                unrelatedTexts == null ? old.unrelatedTexts() : fields.unrelatedTexts(unrelatedTexts),
                requireNonNullElse(retired, old.retired())));
    }
}
