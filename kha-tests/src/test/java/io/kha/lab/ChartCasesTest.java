package io.kha.lab;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Addons;
import io.kha.Chart;
import io.kha.Loss;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Small charts that each do one awkward thing that popular charts do, on one master. They share their applies, and need no pod. Each
 * test can also run alone on a lab that the one before it has left.
 */
@Tag("proof")
@Tag("kept")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ChartCasesTest extends OnTheLab {
    private static final Path TEMPLATES = Path.of("src/test/resources/chart-cases");
    private static final List<String> CASES = List.of(
            "secrets",
            "delete-hook",
            "refusing-hook",
            "subchart",
            "recreate",
            "random",
            "operator",
            "operator-cluster");
    private static final List<String> UPGRADED = List.of("secrets", "recreate", "operator", "m1", "m2", "m3");
    private static final String SECRETS = """
            global: {slack_api_url: "https://chat.example.org/SHOWN"}
            receivers: [{pagerduty_configs: [{routing_key: SHOWN}]}]
            azure: {accountKey: SHOWN}
            secret: {extra: {bindPW: SHOWN}}
            database: {existingSecretKey: password, certificatesSecret: database-tls}
            """;

    private final Path charts = Path.of(lab.get("LAB_STATE"), "chart-cases");

    @BeforeAll
    void writeCharts() throws IOException {
        for (var name :
                Stream.concat(CASES.stream(), Stream.of("many", "large")).toList()) {
            write(charts.resolve(name), "templates", name + ".yaml", "_helpers.tpl");
        }
        write(charts.resolve("subchart/charts/kinds"), "crds", "alarms.yaml");
    }

    @Test
    @Order(1)
    void theInstallationShowsNoSecret_andComparesNoChartWithAnother() {
        built();
        var plan = planned(all(List.of()));
        assertFalse(plan.problems().toString().contains("database."), plan.problems()::toString);
        assertEquals(
                List.of(),
                plan.diff().lines().filter(it -> it.matches(" +- .*")).toList());
        applied(plan);
        says(
                get("secret/settings", ".data.all | base64decode"),
                "\"routing_key\":\"SHOWN\"",
                "\"url\":\"SHOWN-declared\"");
    }

    @Test
    @Order(2)
    void aSubchartsCrdAndAWorkloadComeBack_andTheRandomKeyStays() {
        var key = get("secret/signing", ".data.key");
        persistently("-n", "cases", "delete", "crd/alarms.cases.example.org", "deployment/portal");
        var plan = planned(all(List.of()));
        says(kha.verify(plan.cluster()).findings(), "Alarm/main", "Deployment/portal");
        applied(plan);
        assertEquals("large", get("alarm/main", ".spec.size"));
        assertTrue(exists("deployment/portal"));
        assertEquals(key, get("secret/signing", ".data.key"));
    }

    @Test
    @Order(3)
    void oneStopNamesAllLosses_andAHookMayRecreateAStatefulSet() {
        kubectl(new String[] {"apply", "-f", "-"}, """
                        apiVersion: cases.example.org/v1
                        kind: Store
                        metadata: {name: mine, namespace: cases}
                        spec: {size: large, backup: daily}
                        """).orFail("kubectl apply");
        var first = planned(all(UPGRADED));
        assertEquals(
                1, first.diff().lines().filter(it -> it.contains("routing_key")).count());
        says(failed(first), "Role/m1", "Role/m2", "Role/m3", "stores.cases.example.org");
        assertEquals("daily", get("store/mine", ".spec.backup"));
        assertTrue(exists("role/m1"));

        var second = planned(all(UPGRADED));
        says(second.destroys(), "Role/m1", "Role/m2", "Role/m3", "spec.backup");
        applied(second);
        assertFalse(exists("role/m3"));
        says(get("statefulset/store", ".spec.volumeClaimTemplates"), "2Gi");
    }

    @Test
    @Order(4)
    void aChartThatRefusedToGoIsUpgraded_withItsLossesNamed() {
        var wanted = all(UPGRADED);
        wanted.removeIf(it -> it.name().equals("refusing-hook"));
        says(failed(planned(wanted)), "refuse");

        wanted.add(chart("refusing-hook").values("{next: true}"));
        says(failed(planned(wanted)), "Secret/only-copy");
        assertTrue(exists("secret/only-copy"));
        var plan = planned(wanted);
        says(plan.destroys(), "Secret/only-copy");
        applied(plan);
        assertEquals("false", get("configmap/settings", ".data.install"));
        assertTrue(exists("secret/sh.helm.release.v1.refusing-hook.v1"));
    }

    @Test
    @Order(5)
    void allGoAtOnce_withHooksNamed_andCustomResourcesBeforeTheirOperator() {
        var plan = planned(List.of());
        var hooked = plan.destroys().stream()
                .filter(it -> it.kind().equals(Loss.ADDON) && it.name().equals("delete-hook"))
                .findFirst()
                .orElseThrow()
                .what();
        says(hooked, "hook", "PersistentVolumeClaim/data");
        assertFalse(hooked.contains("stay"), hooked);
        assertTrue(exists("store/main"));
        var operatorWasThere = CompletableFuture.supplyAsync(
                () -> {
                    persistently(
                            "-n",
                            "cases",
                            "wait",
                            "store/main",
                            "--for=jsonpath={.metadata.deletionTimestamp}",
                            "--timeout=2m");
                    pause(Duration.ofSeconds(5)); // a kha that does not wait would go on
                    var there = exists("serviceaccount/operator");
                    persistently(
                            "-n",
                            "cases",
                            "patch",
                            "store/main",
                            "--type=merge",
                            "-p",
                            "{\"metadata\": {\"finalizers\": null}}");
                    return there;
                },
                Thread.ofPlatform()::start);
        applied(plan);
        assertTrue(operatorWasThere.join());
        assertFalse(exists("store/main"));
        assertTrue(exists("store/mine"));
        assertEquals("", persistently("get", "secrets", "-A", "-l", "owner=helm", "-o", "name"));
    }

    /** What such a plan costs is for {@code bin/bench addons}. */
    @Test
    @Order(6)
    void largeCrdsGiveAnEmptyPlan() {
        applied(planned(List.of(chart("large"))));
        assertTrue(planned(List.of(chart("large"))).isEmpty());
        applied(planned(List.of()));
    }

    private static void write(Path chart, String folder, String... files) throws IOException {
        var inner = Files.createDirectories(chart.resolve(folder));
        Files.writeString(
                chart.resolve("Chart.yaml"), "apiVersion: v2\nname: " + chart.getFileName() + "\nversion: 1.0.0\n");
        for (var file : files) {
            Files.writeString(inner.resolve(file), Files.readString(TEMPLATES.resolve(file)));
        }
    }

    private Chart chart(String name) {
        return Chart.of(name, charts.resolve(name))
                .namespace("cases")
                .wait(false)
                .timeout(Duration.ofMinutes(1));
    }

    private List<Chart> all(List<String> upgraded) {
        var all = new ArrayList<>(CASES.stream().map(this::chart).toList());
        all.set(
                0,
                chart("secrets")
                        .values(upgraded.isEmpty() ? SECRETS : SECRETS.replace("SHOWN", "SHOWN-next"))
                        .secretValue("receivers[0].url", Secret.of("SHOWN-declared")));
        for (int i = 1; i <= 10; i++) {
            all.add(chart("many").name("m" + i));
        }
        all.replaceAll(it -> upgraded.contains(it.name()) ? it.values(Map.of("next", true)) : it);
        return all;
    }

    private Plan planned(List<Chart> wanted) {
        var defined = cluster.with(c -> c.addons(Addons.none().add(wanted).helm(Path.of(lab.get("KHA_LAB_HELM_4")))));
        var plan = kha.plan(defined);
        System.out.print(plan.diff());
        assertEquals(List.of(), plan.errors());
        assertFalse((plan.diff() + plan.toJson()).contains("SHOWN"));
        return plan;
    }

    private void applied(Plan plan) {
        kha.apply(confirmed(plan)).orThrow();
        var next = kha.plan(plan.cluster());
        assertTrue(next.isEmpty() && next.errors().isEmpty(), next::diff);
    }

    private Outcome failed(Plan plan) {
        var outcome = kha.apply(confirmed(plan));
        System.out.println(outcome);
        return assertInstanceOf(Outcome.Failed.class, outcome);
    }

    private String get(String object, String template) {
        return persistently("-n", "cases", "get", object, "-o", "go-template={{" + template + "}}");
    }

    private boolean exists(String object) {
        return !persistently("-n", "cases", "get", object, "--ignore-not-found", "-o", "name")
                .isEmpty();
    }

    private static void says(Object said, String... words) {
        Stream.of(words).forEach(word -> assertTrue(said.toString().contains(word), () -> word + " is not in " + said));
    }
}
