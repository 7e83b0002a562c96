package dev.paysaga.console.client;

import dev.paysaga.saga.Names;
import dev.paysaga.saga.web.Caller;
import dev.paysaga.saga.web.Problem;
import java.util.List;
import java.util.regex.Pattern;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;

/** Merchants are not registered. The console knows those that have a MERCHANT account. */
@Component
public final class Merchants {

    public static final String ACCOUNTS = "v1/accounts?kind=MERCHANT&limit=200";
    private static final Pattern SECRET = Pattern.compile("([srp]k_(test|live)|psk|whsec)_.*");

    private final ServiceClient services;

    Merchants(ServiceClient services) {
        this.services = services;
    }

    /** The first ones by id, to choose from. */
    public List<String> ids() {
        return services.find("account", ACCOUNTS, AccountItem.Page.class).accounts().stream()
                .map(AccountItem::merchantId)
                .distinct()
                .toList();
    }

    /** The id of a merchant that may be new. */
    public static String id(String typed) {
        String id = Names.normalized(typed);
        if (!Caller.isMerchantId(id) || SECRET.matcher(id).matches()) {
            throw Problem.of(
                    HttpStatus.BAD_REQUEST,
                    "invalid-request",
                    "A merchant id is a short name such as teashop, not a key. It has up to 64 of a-z, A-Z, 0-9, '.', '_' and '-',"
                            + " and begins with a letter or digit.");
        }
        return id;
    }

    /** The id of a merchant that exists, so that a typo cannot create one. */
    public String existing(String typed) {
        String id = id(typed);
        if (accounts(id).isEmpty()) {
            throw Problem.notFound("The merchant " + id);
        }
        return id;
    }

    public List<AccountItem> accounts(String id) {
        return services.find("account", ACCOUNTS + "&merchantId=" + id, AccountItem.Page.class)
                .accounts();
    }
}
