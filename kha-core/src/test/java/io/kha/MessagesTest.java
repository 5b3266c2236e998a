package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.internal.document.ProblemLayout;
import io.kha.internal.document.Reports;
import io.kha.internal.model.RootCauses;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Finding.Rank;
import io.kha.internal.util.Diagnostics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class MessagesTest {

    private static Diagnostic error(String where, String what, String remedy) {
        return Diagnostic.error(where, what, remedy).withCode(ErrorCode.NODE_PROBLEM);
    }

    @Test
    void aProblemOfSeveralHostsIsOneBlock() {
        var what = Diagnostics.of("the kubelet does not start")
                .withDetail(". ", "It has failed twice")
                .withAside("its log says: no disk; giving up. Bye");
        var remedies = Remedies.of("run ", Remedies.command(List.of(), "sync; reboot"))
                .or("or set ", Remedy.CONTAINERD.ofDocument())
                .line(" ", "and apply")
                .or("or ", Remedy.RENEW.run(), " first");
        var first =
                remedies.to(what.as(Diagnostic.Severity.ERROR, "w1").withCode(ErrorCode.NODE_PROBLEM), Wording.COMMAND);
        var passedOn = Remedies.of(first)
                .to(what.as(Diagnostic.Severity.ERROR, "w2").withCode(ErrorCode.NODE_PROBLEM), Wording.COMMAND);
        assertEquals(
                "w1: the kubelet does not start. It has failed twice (its log says: no disk; giving up. Bye): "
                        + "run `sync; reboot`; or set runtime: containerd and apply; or run `kha renew` first",
                first.message());
        assertEquals("""
                error[node-problem]: the kubelet does not start
                  --> w2, w1
                  It has failed twice
                  its log says: no disk; giving up. Bye
                  help: run
                          sync; reboot
                  help: or set
                          runtime: containerd
                        and apply
                  help: or run `kha renew` first""", Messages.of(List.of(passedOn, first)));
    }

    @Test
    void thePlaceDoesNotCutASentence() {
        var problem = error("w1", "the host key is a", "")
                .withDetail(", ", "but the pinned key is b")
                .withDetail(". ", "Nothing was sent")
                .withDetail(", ", "so nothing has changed");
        assertEquals(
                "the host key is a, but the pinned key is b. Nothing was sent, so nothing has changed", problem.what());
        assertEquals("""
                error[node-problem]: the host key is a, but the pinned key is b
                  --> w1
                  Nothing was sent, so nothing has changed""", Messages.of(List.of(problem)));
    }

    @Test
    void aSecretLeavesDetailsAndLines() {
        var what = Diagnostics.of("it has the token").withDetail(" ", "abc123");
        var masked = Remedies.of("give the token ", Remedies.command("m1", "echo abc123"))
                .to(what, Wording.COMMAND)
                .redacted(text -> text.replaceAll("token .*", "token ***"));
        assertEquals("error: it has the token ***\n  help: give the token ***", Messages.of(List.of(masked)));
    }

    @Test
    void consequencesAreDetailsForPrograms_andLeftOutForPeople() {
        var found = new Finding(Diagnostic.finding(Diagnostic.Severity.ERROR, "host/answers", "w1", "no route", ""))
                .explaining(1, "so a check failed")
                .map(own -> Remedies.of("wait").to(own, Wording.JAVA))
                .redacted(text -> text);
        assertEquals("no route; so a check failed", found.listed().what());
        assertEquals("no route", found.listed().headline());
        assertEquals(List.of("so a check failed"), found.listed().details());
        assertEquals("no route", found.shown().what());
    }

    @Test
    void aLongCauseLosesItsDetailsOrTheStartOfItsLog_butNoPartOfItsHeadline() {
        var headline = "the API is down because too few members of etcd take part in a quorum";
        var more = "failed to start: ".repeat(10) + "no runc";
        var found = new Finding(Diagnostic.finding(Diagnostic.Severity.ERROR, "etcd/healthy", "", "", "wait"))
                .map(it -> it.withText(headline, List.of(more)));
        assertEquals(headline, cause(found));
        assertEquals(
                headline + ": ... " + "failed to start: ".repeat(5) + "no runc",
                cause(found.root(
                        Rank.RUNTIME,
                        Diagnostics.of(headline).withDetail(": ", more).withRemedies("wait", List.of()))));
    }

    private static String cause(Finding it) {
        var causes = new RootCauses(List.of(it), List.of(Host.of("10.0.0.1")), List.of(), Map.of());
        return Reports.of(List.of(), causes, Optional.empty(), "")
                .rootCause()
                .orElseThrow()
                .what();
    }

    @Test
    void aMentionedCommandStaysInItsSentence() {
        for (var remedy : List.of("check it with `kubectl describe`, then apply", "see what `ip a s` prints")) {
            assertEquals("error[node-problem]: x\n  help: " + remedy, Messages.of(List.of(error("", "x", remedy))));
        }
    }

    @Test
    void quotationsAndCommandsAreNeitherSplitNorWrapped() {
        var value = "\"one two: three; four. five six seven eight nine ten\"";
        var command = "kubectl get pods --all-namespaces --output wide";
        var text = Messages.of(List.of(error("", "the node's label " + value + " is wrong", "run `" + command + "`")));
        var wrapped = ProblemLayout.wrapped(text, 30);
        assertTrue(wrapped.contains(value) && wrapped.endsWith("  `" + command + "`"), wrapped);
        assertEquals("write\n  a: {b: {c: d}}", ProblemLayout.wrapped("write a: {b: {c: d}}", 10));
        assertEquals("  | a b c", ProblemLayout.wrapped("  | a b c", 5));
        assertEquals(
                "Effects:  a\n          b\n            c", ProblemLayout.wrapped("Effects:  a\n          b c", 12));
    }

    @Test
    void unbalancedAndEmptyTextsLoseNothing() {
        for (var text : List.of("", ": ", "a (b \"c `d 'e", "x: {", "x".repeat(100_000), "\"a\\".repeat(3000))) {
            var shown = ProblemLayout.wrapped(Messages.of(new KhaException(text)), 40);
            assertEquals("error:" + text.replace(" ", ""), shown.replaceAll("\\s", ""));
        }
    }

    @Test
    @Timeout(20)
    void hugeTextsStayWhole() {
        for (var part : List.of("(", "a: ", "\\\"")) {
            var text = part.repeat(500_000).strip();
            assertTrue(
                    ProblemLayout.wrapped(Messages.of(new KhaException(text)), 40)
                            .endsWith(text),
                    part);
        }
    }

    @Test
    void punctuationDoesNotCutAMessage() {
        var what = "the label of this update may have only letters, digits, _, : and - in it. It has a; b";
        var remedy = "give the worker's address: {name: w3, address: ..}; its name. Then run `a b`";
        assertEquals(
                "error[node-problem]: " + what + "\n  help: " + remedy, Messages.of(List.of(error("", what, remedy))));
    }

    @Test
    void anExceptionIsLaidOutFromItsParts() {
        var error = Remedies.of("wait")
                .orAfter(", ", "or ", Remedy.RENEW.run())
                .exception(ErrorCode.LOCKED, Wording.COMMAND, "busy", "a: 1", "b");
        assertEquals("busy: a: 1; b: wait, or run `kha renew`", error.getMessage());
        assertEquals(
                "error[locked]: busy\n  a: 1\n  b\n  help: wait\n  help: or run\n          kha renew",
                Messages.of(error));
    }

    @Test
    void anExceptionsRemedyGetsItsOwnLine() {
        var error = ErrorCode.LOCAL_IO.exception("a: b is full", "free space");
        assertEquals("a: b is full: free space", error.getMessage());
        assertEquals("error[local-io]: a: b is full\n  help: free space", Messages.of(error));
    }

    @Test
    void aSecretThatIsKnownByItsContextLeavesTheAction() {
        var masked = Remedies.of("write token=abc123", Remedies.set("flag", "abc123"))
                .error(ErrorCode.DRIFT, Wording.COMMAND, "", "differs")
                .redacted(text -> text.replaceAll("token=\\w+", "token=***"));
        assertEquals(
                "edit set {path=flag}",
                masked.remedies().getFirst().actions().getFirst().toString());
    }

    @Test
    void aFindingKeepsItsDetailsThroughMasking() {
        var found = new Finding(Remedies.NONE.error(
                        ErrorCode.ETCD_QUORUM, Wording.JAVA, "", "no quorum", "a is off", "b says x"))
                .redacted(text -> text.replace("x", "***"));
        assertEquals(List.of("a is off", "b says ***"), found.listed().details());
    }

    @Test
    void everyHostIsNamed() {
        var hosts = Hosts.range("10.0.0.1", 30).stream().map(Host::name).toList();
        var text = Messages.of(hosts.stream().map(it -> error(it, "down", "")).toList());
        assertTrue(text.endsWith(String.join(", ", hosts)), text);
    }

    @Test
    void aFileNameCannotControlTheTerminal() {
        var text = Messages.of(List.of(error("", "wrong", "").at("a\033[2J.yaml", 1, 2)));
        assertTrue(text.endsWith("a\\u001b[2J.yaml:1:2"), text);
    }

    @Test
    void anInvalidDefinitionKeepsItsMessage() {
        var error = assertThrows(InvalidClusterException.class, () -> Definition.parse("name: prod\nmaster: []"));
        assertTrue(error.getMessage().contains("is not valid:\n  - "), error::getMessage);
        var text = Messages.of(error);
        assertTrue(text.startsWith("error[invalid-definition]: ") && text.contains("  --> line 2:1"), text);
        assertTrue(text.endsWith("is not valid"), text);
    }
}
