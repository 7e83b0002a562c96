package dev.paysaga.system.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.ReferencedClassObject;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import dev.paysaga.account.payment.CardSettings;
import dev.paysaga.events.CaptureRequested;
import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.events.PostToSuspense;
import dev.paysaga.events.RefundRequested;
import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.events.StockReserved;
import dev.paysaga.saga.ops.StatementSection;
import dev.paysaga.system.Repository;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.springframework.test.util.ReflectionTestUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The console reads responses into records of its own, and tolerates missing fields because replicas may be older. So a renamed field
 * would show as 0 or blank. This test compares each record with what the services of this build send.
 */
@AnalyzeClasses(packages = "dev.paysaga", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("rules")
final class ConsoleRecordsTest {

    private static final Set<String> NOT_FROM_A_SERVICE = Set.of(
            "ConsoleProperties",
            "GuestProperties",
            "SystemProperties",
            "SessionTokens",
            "SignInCookie$Remembered",
            // Rows of its own database.
            "OrderIndex$Backfill",
            "OrdersToCompare$Checked",
            "RecordedAction",
            "RecordedDifference",
            "OrderFigures");

    private static final Pattern INTENDED = Pattern.compile(String.join(
            "|",
            // Only the page of one parked event has its content.
            "ParkedEventItem\\$Page\\.parkedEvents\\.(headers|payload|bytes|unreadable|behind|alike|rejected|workOrderId) is not sent",
            // The lines of a preview are not stored yet.
            "ImportItem\\.preview\\.(lineId|source|currency|status|matchId|workOrderId|orderReference) is not sent",
            // The schema is that of the request, and a request without an action is refused.
            ".*\\.proposal\\.decision\\.action can be null"));

    private final Map<String, List<JsonShape>> sources = new TreeMap<>();
    private final Map<String, JsonNode> documents = new HashMap<>();

    @ArchTest
    void each_record_fits_what_the_services_send(JavaClasses classes) throws IOException {
        responses();
        events();
        statements(classes);
        accountStatement(classes);
        source("TrialBalanceItem", record(classes, "account", "AccountSums$PeriodBalance"));
        source("TrialBalanceItem$Lines", record(classes, "account", "ReportApi$AccountLines"));
        // Jackson needs a class literal, so this finds every record that is read.
        var read = new TreeMap<String, Class<?>>();
        of(classes, "console")
                .flatMap(type -> type.getReferencedClassObjects().stream())
                .map(ReferencedClassObject::getValue)
                .filter(type -> type.isRecord() && type.getName().startsWith("dev.paysaga.console."))
                .forEach(type -> read.put(name(type), type.reflect()));
        read.keySet().removeAll(NOT_FROM_A_SERVICE);

        assertThat(read.keySet())
                .as("records that the console reads; name the source of each in this test")
                .containsExactlyElementsOf(sources.keySet());
        assertThat(sources.entrySet().stream()
                        .flatMap(source -> source.getValue().stream()
                                .flatMap(shape -> shape.misfits(source.getKey(), read.get(source.getKey())).stream()))
                        .filter(INTENDED.asMatchPredicate().negate())
                        .distinct())
                .isEmpty();
    }

    @ArchTest
    void only_a_response_that_is_ignored_is_read_without_a_record(JavaClasses classes) {
        assertThat(of(classes, "console")
                        .filter(type -> type.getReferencedClassObjects().stream()
                                .anyMatch(literal -> literal.getValue().isEquivalentTo(JsonNode.class)))
                        .map(JavaClass::getSimpleName))
                .containsExactly("ActionService");
    }

    private void responses() {
        for (String service : List.of("order", "inventory", "account", "notification", "console")) {
            response("WorkOrderItem", service, "get /v1/work-orders/{id}");
            response("WorkOrderItem$Page", service, "get /v1/work-orders");
            response("ParkedEventItem", service, "get /v1/parked-events/{id}");
            response("ParkedEventItem$Page", service, "get /v1/parked-events");
        }
        response("Suspended", "order", "get /v1/suspensions");
        response("ApiKeyItem$Page", "order", "get /v1/api-keys");
        response("KeyJobs$KeyPage", "order", "get /v1/api-keys");
        response("ApiKeyPages$Created", "order", "post /v1/api-keys");
        response("StockItem$Page", "inventory", "get /v1/merchants/{merchantId}/stock");
        response("Progress$Provider", "account", "post /v1/provider-accounts");
        response("Progress$Provider$Page", "account", "get /v1/provider-accounts");
        response("SetupActions$SourceStart", "account", "get /v1/provider-accounts/{providerAccountId}/source-start");
        response("Progress$Webhooks", "notification", "get /v1/merchants/{merchantId}/webhook-endpoints");
        response("SetupActions$NewWebhook", "notification", "post /v1/merchants/{merchantId}/webhook-endpoints");
        response("AccountItem", "account", "get /v1/accounts");
        response("AccountItem$Page", "account", "get /v1/accounts");
        response("StatusChangeItem$Page", "account", "get /v1/accounts/status-changes");
        response("TransferItem$Page", "account", "get /v1/accounts/transfers");
        response("ProofItem", "account", "get /v1/ledger/proof-of-cash");
        response("DailyFigures", "account", "get /v1/ledger/daily-figures");

        response("OtherItems$Payment", "account", "get /v1/payments");
        response("OtherItems$Line", "account", "get /v1/statement-lines/{lineId}");
        response("OtherItems$Sources", "account", "get /v1/statement-sources");
        response("OtherItems$Proof", "account", "get /v1/ledger/proof-of-cash");
        response("FindPage$Payer", "account", "post /v1/payer-searches");
        response("OrderSummary$Page", "order", "post /v1/order-searches");
        response("OrderSummary$Page", "order", "get /v1/order-summaries");
        response("PayerErasurePage$Erased", "account", "post /v1/payer-erasures");
        response("PaymentItem", "account", "get /v1/payments/{orderId}");
        response("LineItem", "account", "get /v1/statement-lines/{lineId}");
        response("CandidateItem$Page", "account", "get /v1/statement-lines/{lineId}/candidates");
        response("ShareCalls$Shares", "account", "get /v1/statement-lines/{lineId}/shares");
        response("Receipts$Page", "account", "post /v1/invoice-searches");
        response("SourceItem$Page", "account", "get /v1/statement-sources");
        response("SourceItem", "account", "get /v1/statement-sources/{name}");
        response("LineItem$Page", "account", "get /v1/statement-sources/{name}/lines");
        response("ImportedFileItem$Page", "account", "get /v1/statement-sources/{name}/imports");
        response("ImportItem", "account", "post /v1/statement-sources/{name}/imports");
        response("ReversalPages$Plan", "account", "post /v1/statement-sources/{name}/imports/{importId}/reversal");
        response("WebhookEndpointItem$Page", "notification", "get /v1/troubled-webhook-endpoints");
        response("WebhookDeliveryItem$Page", "notification", "get /v1/webhook-deliveries");
        response("WebhookDeliveryItem$Details", "notification", "get /v1/webhook-deliveries/{id}");
    }

    /** The payloads of parked events. */
    private void events() {
        event("RedrivePlanner$Reserved", StockReserved.SCHEMA$);
        event("RedrivePlanner$Posting", PostToSuspense.SCHEMA$);
        event("RedrivePlanner$Resolution", ResolveWorkOrder.SCHEMA$);
        event("RedrivePlanner$Money", StockReserved.SCHEMA$, CaptureRequested.SCHEMA$, RefundRequested.SCHEMA$);
        event(
                "RedrivePlanner$About",
                StockReserved.SCHEMA$,
                CaptureRequested.SCHEMA$,
                RefundRequested.SCHEMA$,
                PostToSuspense.SCHEMA$,
                ResolveWorkOrder.SCHEMA$,
                OrderConfirmed.SCHEMA$,
                OrderCanceled.SCHEMA$);
    }

    /** OpenAPI does not describe the sections of a statement. Their queries do, and the records that are stored as jsonb. */
    private void statements(JavaClasses classes) {
        var sections = new HashMap<String, JsonShape>();
        Object settings = Proxy.newProxyInstance(
                CardSettings.class.getClassLoader(),
                new Class<?>[] {CardSettings.class},
                (proxy, method, arguments) -> Duration.ZERO);
        // order-service is last: the console reads its "refunds", and not those of account-service.
        for (String service : List.of("inventory", "notification", "account", "order")) {
            of(classes, service)
                    .flatMap(type -> type.getMethods().stream())
                    .filter(method -> method.getRawReturnType().isEquivalentTo(StatementSection.class)
                            && method.getRawParameterTypes().stream()
                                    .allMatch(type -> type.isEquivalentTo(CardSettings.class)))
                    .forEach(method -> add(
                            sections,
                            ReflectionTestUtils.invokeMethod(
                                    method.getOwner().reflect(),
                                    method.getName(),
                                    Collections.nCopies(method.getParameters().size(), settings)
                                            .toArray())));
        }
        Class<?> starter = find(classes, "saga.ops", "Statement");
        ((List<?>) ReflectionTestUtils.getField(starter, "OWN"))
                .forEach(section -> add(sections, (StatementSection) section));
        sections.put("watermark", JsonShape.ofQuery((String) ReflectionTestUtils.getField(starter, "WATERMARK")));
        sections.put("service", JsonShape.UNKNOWN);
        sections.put("complete", JsonShape.UNKNOWN);
        JsonShape statement = JsonShape.object(sections)
                .with(
                        "orders",
                        sections.get("orders")
                                .with("payment", record(classes, "order", "CardTerms"))
                                .with("balanceFacts", record(classes, "order", "BalanceFacts"))
                                .with(
                                        "lines",
                                        record(classes, "order", "LinesJson$Line")
                                                .array())
                                .with(
                                        "captures",
                                        record(classes, "order", "OrderJson$StoredCapture")
                                                .array()))
                .with(
                        "refunds",
                        sections.get("refunds")
                                .with(
                                        "restock",
                                        record(classes, "order", "LinesJson$Restock")
                                                .array())
                                .with(
                                        "restocked",
                                        record(classes, "order", "LinesJson$Restock")
                                                .array()))
                .with(
                        "reservations",
                        sections.get("reservations")
                                .with(
                                        "lines",
                                        record(classes, "inventory", "Lines$Line")
                                                .array()))
                .with(
                        "cardPayments",
                        sections.get("cardPayments")
                                .with("snapshot", record(classes, "account", "Snapshot"))
                                .with("review", record(classes, "account", "Card$FraudReview")));
        Stream.of("OrderRows", "AccountRows", "ProviderPage$Providers", "KeyJobs$Providers", "SystemReader$Backlog")
                .forEach(record -> source(record, statement));
    }

    /** It is streamed, so neither OpenAPI nor a record describes its top level. */
    private void accountStatement(JavaClasses classes) throws IOException {
        String file = find(classes, "account", "JsonStatement").getName().replace('.', '/') + ".java";
        var members = new HashMap<String, JsonShape>();
        Pattern.compile("\\.write\\w+\\(\"(\\w+)\"")
                .matcher(Files.readString(Repository.ROOT.resolve("account-service/src/main/java/" + file)))
                .results()
                .forEach(written -> members.put(written.group(1), JsonShape.UNKNOWN));
        source(
                "AccountStatementItem",
                JsonShape.object(members)
                        .with("lines", record(classes, "account", "AccountLine").array()));
    }

    private void response(String record, String service, String route) {
        JsonNode document = documents.computeIfAbsent(
                service,
                any -> JsonMapper.shared().readTree(Repository.ROOT.resolve("docs/openapi/" + service + ".json")));
        String[] parts = route.split(" ");
        JsonNode responses =
                document.path("paths").path(parts[1]).path(parts[0]).path("responses");
        JsonNode schema = responses.path(responses.has("200") ? "200" : "201").at("/content/application~1json/schema");
        source(record, JsonShape.ofOpenApi(document, schema));
    }

    private void event(String record, Schema... events) {
        Stream.of(events).forEach(event -> source(record, JsonShape.ofAvro(event)));
    }

    private void source(String record, JsonShape shape) {
        sources.computeIfAbsent(record, any -> new ArrayList<>()).add(shape);
    }

    private static void add(Map<String, JsonShape> sections, StatementSection section) {
        sections.put(section.name(), JsonShape.ofQuery(section.sql()).array());
    }

    private static JsonShape record(JavaClasses classes, String service, String name) {
        return JsonShape.ofRecord(find(classes, service, name));
    }

    private static Class<?> find(JavaClasses classes, String module, String name) {
        return of(classes, module)
                .filter(type -> name(type).equals(name))
                .findAny()
                .orElseThrow(() -> new AssertionError(module + " has no class " + name))
                .reflect();
    }

    private static Stream<JavaClass> of(JavaClasses classes, String module) {
        return classes.stream().filter(type -> type.getName().startsWith("dev.paysaga." + module + "."));
    }

    private static String name(JavaClass type) {
        return type.getName().substring(type.getPackageName().length() + 1);
    }
}
