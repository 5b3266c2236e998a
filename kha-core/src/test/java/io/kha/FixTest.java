package io.kha;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.fixtures.Plans;
import io.kha.internal.document.ProblemLayout;
import io.kha.internal.document.Reports;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Finding;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.JsonTrees;
import io.kha.transport.TransportException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class FixTest {
    private static final String DEFINITION =
            "{name: prod, kubernetes: 1.36.2, masters: [10.0.0.11], network: {bridge: 10.244.0.0/16}%s}";

    private static Diagnostic silent(String host, Wording wording) {
        return Remedy.REACH
                .of(host)
                .orAfter(", ", "or plan without it: ", Remedy.PLAN_WITHOUT.of(List.of(host)))
                .or("or move it to ", Remedy.LEAVING.on(host), " and ", Remedy.APPLY.run())
                .error(ErrorCode.HOST_UNREACHABLE, wording, host, "no answer", "no route")
                .withHosts(List.of(host));
    }

    private static String actions(Diagnostic it) {
        return it.remedies().stream().map(Fix::actions).toList().toString();
    }

    @Test
    void bothWordingsHaveTheSameActions() {
        for (var wording : Wording.values()) {
            assertEquals(
                    "[[manual make-reachable [w1]], [call retry [w1] {plan=new}], [edit move-hosts [w1] {path=leaving}, call apply]]",
                    actions(silent("w1", wording)));
        }
        assertEquals(
                "make w1 reachable, or plan without it: --absent w1; or move it to `leaving` and run `kha apply`",
                silent("w1", Wording.COMMAND).remedy());
    }

    @Test
    void aMergedRemedyNamesAllHosts() {
        var both = List.of(silent("w1", Wording.JAVA), silent("w2", Wording.JAVA));
        var hosts = List.of(Host.of("w1", "10.0.0.21"), Host.of("w2", "10.0.0.22"));
        var text = ProblemLayout.all(both, hosts, Optional.of(Wording.JAVA));
        assertTrue(
                text.contains(
                        "make w1, w2 reachable\n  help: or plan without them: plan(cluster, Absent.hosts(\"w1\", \"w2\"))"),
                text);
    }

    @Test
    void aSecretLeavesTextsAndArguments() {
        var it = Remedies.of("write hunter2", Remedies.set("proxy.password", "hunter2"))
                .error(ErrorCode.DRIFT, Wording.JAVA, "m1", "it differs", "it has hunter2")
                .redacted(text -> text.replace("hunter2", "***"));
        assertFalse(it.toJson().contains("hunter2"), it::toJson);
        assertEquals("[[edit set {path=proxy.password}]]", actions(it));
        assertEquals(List.of("it has ***"), it.details());
    }

    @Test
    void aSavedPlanKeepsItsDataAndAnOlderOneItsWords() throws Exception {
        var cluster = Definition.parse(DEFINITION.formatted(""));
        var waits = Diagnostics.postponed(Diagnostic.warning("", "later", "wait"));
        var plan = Plans.of(cluster, List.of(), List.of(waits), 0, List.of())
                .plus(List.of(silent("postponed", Wording.JAVA)));
        assertEquals(plan.diagnostics(), Plan.read(cluster, plan.toJson()).diagnostics());
        assertEquals(
                plan.diagnostics(),
                Plans.with(plan, List.of(), plan.problems(), 0).diagnostics());

        var json = ((ObjectNode) JsonTrees.JSON.readTree(plan.toJson())).put("format", 4);
        json.get("problems").forEach(it -> ((ObjectNode) it).retain("severity", "where", "what", "remedy"));
        var older = Plan.read(cluster, json.toString());
        assertEquals(plan.problems().toString(), older.problems().toString());
        assertEquals(List.of(waits), older.postponed());
        assertEquals("[[manual manual]]", actions(older.diagnostics().get(1)));
    }

    @Test
    void anExceptionThatWasSerializedWithoutItsReasonHasADiagnostic() throws Exception {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(new TransportException(TransportException.Kind.UNREACHABLE, "w1", "no route"));
        }
        var earlier = bytes.toString(ISO_8859_1).replace("reason", "unused").getBytes(ISO_8859_1);
        var read = (KhaException) new ObjectInputStream(new ByteArrayInputStream(earlier)).readObject();
        assertEquals("w1: no route", read.diagnostics().getFirst().what());
    }

    @Test
    void aDeserializedReportKeepsItsCodes() throws Exception {
        var finding = Diagnostic.finding(Diagnostic.Severity.ERROR, "host/answers", "w1", "no route", "look");
        var findings = List.of(new Finding(finding.withCode(ErrorCode.HOST_UNREACHABLE)));
        var report = Reports.of(List.of(), findings);
        assertEquals(ErrorCode.HOST_UNREACHABLE, report.diagnostics().getFirst().code());
        assertTrue(Messages.of(report).contains("error[host-unreachable]: no route"));

        var read = JsonTrees.JSON.readValue(report.toJson(), Report.class);
        assertEquals(report, read);
    }

    @Test
    void aMistakeInADefinitionHasItsEdit() {
        var error = assertThrows(
                InvalidClusterException.class, () -> Definition.parse(DEFINITION.formatted(", runtime: docker")));
        assertEquals(
                "[[edit set {path=runtime, value=\"containerd\"}], [manual manual]]",
                actions(error.diagnostics().getFirst()));
    }
}
