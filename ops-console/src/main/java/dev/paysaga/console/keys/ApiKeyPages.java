package dev.paysaga.console.keys;

import dev.paysaga.console.action.ActionFlow;
import dev.paysaga.console.action.ActionService;
import dev.paysaga.console.action.ActionService.Command;
import dev.paysaga.console.client.AccountItem;
import dev.paysaga.console.client.Operator;
import dev.paysaga.console.client.Reply;
import dev.paysaga.console.client.ServiceClient;
import dev.paysaga.console.client.Suspended;
import dev.paysaga.console.page.Pages;
import dev.paysaga.console.page.Query;
import dev.paysaga.saga.web.Problem;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.View;
import tools.jackson.databind.json.JsonMapper;

/** Lists, creates, approves and revokes merchants' API keys. */
@Controller
@RequestMapping("/api-keys")
public class ApiKeyPages {

    /** The choices of the form; order-service checks them. */
    public static final List<String> SCOPES = List.of(
            "orders:read",
            "orders:write",
            "stock:write",
            "accounts:read",
            "accounts:write",
            "notifications:write",
            "providers:write");

    private static final String SHOWN_ONCE =
            "A key is shown only once. If the list of API keys has it and you have not copied it, revoke it and create another.";

    static final String KEYS = "v1/api-keys";

    private static final String KEY_PREFIX = "psk_";
    private static final String ORDER_SERVICE = "order";
    private static final String MAY_ACT = "hasAuthority('" + Operator.ACT + "')";

    private final Pages pages;
    private final ServiceClient services;
    private final ActionService actions;
    private final ActionFlow flow;

    ApiKeyPages(Pages pages, ServiceClient services, ActionService actions, ActionFlow flow) {
        this.pages = pages;
        this.services = services;
        this.actions = actions;
        this.flow = flow;
    }

    /** As typed, and also the body of the request to order-service. */
    public record Form(
            String merchantId,
            String name,
            List<String> scopes,
            @Nullable String expiresAt) {
        static final Form EMPTY = new Form("", "", List.of(), null);
    }

    public record Created(
            String secret, ApiKeyItem key, @Nullable String notice) {

        /** Without the secret, which belongs in no log. */
        @Override
        public String toString() {
            return key.toString();
        }
    }

    /** @param problem why the form has not led to a key */
    public record Content(
            String merchantId,
            Reply<ApiKeyItem.Page> list,
            Suspended suspended,
            Form form,
            @Nullable Created created,
            @Nullable String problem) {}

    @GetMapping
    View list(
            @RequestParam(defaultValue = "") String merchantId, @RequestParam(required = false) @Nullable UUID after) {
        Reply<ApiKeyItem.Page> list =
                read(new Query().with("merchantId", merchantId.strip()).with("after", after));
        return pages.show(
                "apiKeys",
                new Content(merchantId.strip(), list, Suspended.in(services, ORDER_SERVICE), Form.EMPTY, null, null));
    }

    /** Responds with the page itself: a redirect would have to keep the key in the session. */
    @PostMapping
    @PreAuthorize(MAY_ACT)
    View create(
            @RequestParam UUID key,
            @RequestParam String merchantId,
            @RequestParam String name,
            @RequestParam(defaultValue = "") List<String> scope,
            @RequestParam(defaultValue = "") String expiresAt) {
        if (flow.isKnown(key)) {
            return afterForm(HttpStatus.CONFLICT, Form.EMPTY, null, "This form was already sent. " + SHOWN_ONCE);
        }
        var form = new Form(merchantId.strip(), name.strip(), scope, expiresAt.isBlank() ? null : expiresAt);
        String body = JsonMapper.shared().writeValueAsString(form);
        // The audit log records the request before order-service can refuse it.
        if (body.contains(KEY_PREFIX)) {
            return afterForm(
                    HttpStatus.BAD_REQUEST,
                    Form.EMPTY,
                    null,
                    "Merchant and Name must not contain " + KEY_PREFIX
                            + ", with which API keys begin. Nothing was stored.");
        }
        if (spelledOtherwise(form.merchantId()) instanceof String known) {
            return afterForm(
                    HttpStatus.BAD_REQUEST,
                    form,
                    null,
                    "The merchant " + known + " exists. Use that spelling, or another id.");
        }
        String title = "Create API key " + form.merchantId() + "/" + form.name() + " with " + String.join(", ", scope);
        Reply<Created> reply = actions.executeWithReply(
                new Command(key, ORDER_SERVICE, KEYS, body, null, title, null), Operator.current(), Created.class);
        if (reply.value() != null) {
            return afterForm(HttpStatus.OK, Form.EMPTY, reply.value(), null);
        }
        return reply.isAnswered() && reply.status() < HttpStatus.INTERNAL_SERVER_ERROR.value()
                ? afterForm(HttpStatus.BAD_REQUEST, form, null, reply.problem())
                : afterForm(
                        HttpStatus.SERVICE_UNAVAILABLE,
                        form,
                        null,
                        "The outcome is unknown (order: " + reply.problem() + "). " + SHOWN_ONCE);
    }

    /** order-service checks this too, but knows no merchant that has only an account. Null if account-service is unavailable. */
    private @Nullable String spelledOtherwise(String merchantId) {
        AccountItem.Page page = services.get(
                        "account",
                        "v1/accounts?kind=MERCHANT&limit=200",
                        AccountItem.Page.class,
                        Operator.current().token())
                .value();
        List<String> alike = page == null
                ? List.of()
                : page.accounts().stream()
                        .map(AccountItem::merchantId)
                        .filter(merchantId::equalsIgnoreCase)
                        .toList();
        return alike.isEmpty() || alike.contains(merchantId) ? null : alike.getFirst();
    }

    private View afterForm(HttpStatus status, Form form, @Nullable Created created, @Nullable String problem) {
        return pages.show(
                status,
                "apiKeys",
                new Content("", read(new Query()), Suspended.in(services, ORDER_SERVICE), form, created, problem));
    }

    @PostMapping("/{id}/{action:approval|revocation}")
    @PreAuthorize(MAY_ACT)
    View decide(
            @PathVariable UUID id,
            @PathVariable String action,
            @RequestParam UUID key,
            @RequestParam String merchantId,
            @RequestParam String name) {
        // The audit log must name the key that is changed, so the title is not taken from the form.
        Query named = new Query().with("merchantId", merchantId).with("name", name);
        ApiKeyItem item = services.find(ORDER_SERVICE, KEYS + named, ApiKeyItem.Page.class).keys().stream()
                .filter(listed -> listed.id().equals(id))
                .findFirst()
                .orElseThrow(() -> Problem.notFound("API key " + id));
        String title = (action.equals("approval") ? "Approve" : "Revoke") + " API key " + item.label();
        return flow.execute(
                new Command(key, ORDER_SERVICE, KEYS + "/" + id + "/" + action, "", id, title, null), "/api-keys");
    }

    private Reply<ApiKeyItem.Page> read(Query query) {
        return services.get(
                ORDER_SERVICE,
                KEYS + query,
                ApiKeyItem.Page.class,
                Operator.current().token());
    }
}
