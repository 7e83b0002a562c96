package dev.paysaga.account.settlement;

import static java.util.Objects.requireNonNullElse;

import dev.paysaga.account.ledger.domain.Currencies;
import dev.paysaga.account.settlement.domain.Source;
import dev.paysaga.saga.Names;
import dev.paysaga.saga.web.InvalidRequest;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A statement source to create. See {@link Source}. */
record NewSource(
        @Nullable String name,
        Source.@Nullable Type type,
        @Nullable String currency,
        @Nullable List<@Nullable String> accountNumbers,
        @Nullable String startDate,
        @Nullable String zone,
        @Nullable Long openingBalance,
        @Nullable String mapping,
        @Nullable String charset,
        @Nullable UUID providerAccountId,
        @Nullable String payoutText,
        @Nullable String paysTo,
        @Nullable String merchantId,
        @Nullable List<@Nullable String> unrelatedTexts) {

    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9_-]{0,39}");

    /** @throws InvalidRequest with every invalid field */
    Source toSource() {
        var fields = new SourceFields();
        String normalName = SourceService.normalName(requireNonNullElse(name, ""));
        String code = Names.normalized(requireNonNullElse(currency, "")).toUpperCase(Locale.ROOT);
        fields.require(
                NAME.matcher(normalName).matches(),
                "name",
                "must be 1 to 40 of a-z, 0-9, - and _, starting with a letter or digit");
        fields.require(type != null, "type", "must be BANK or PROVIDER");
        fields.require(Currencies.isMoney(code), "currency", "must be an ISO 4217 code such as EUR");
        return fields.checked(new Source(
                normalName,
                requireNonNullElse(type, Source.Type.PROVIDER),
                code,
                accountNumbers == null ? List.of() : fields.accountNumbers(accountNumbers),
                fields.date("startDate", startDate),
                fields.zone(zone),
                fields.balance("openingBalance", requireNonNullElse(openingBalance, 0L)),
                mapping == null || mapping.isEmpty() ? null : mapping,
                fields.charset(charset),
                providerAccountId,
                fields.text("payoutText", payoutText),
                fields.sourceName("paysTo", paysTo),
                fields.text("merchantId", merchantId),
                unrelatedTexts == null ? List.of() : fields.unrelatedTexts(unrelatedTexts),
                false));
    }
}
