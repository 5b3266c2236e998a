package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Definition;
import io.kha.Diagnostic;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.simulation.objects.Merges;
import io.kha.internal.util.Matches;
import io.kha.internal.util.YamlTrees;
import io.kha.transport.Read;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Edits of the files that kubeadm writes: how they are shown, lost and kept. */
class EditsByHandTest {
    private CrossingSite site = CrossingSite.running(Layout.INIT);
    private Kha kha = Built.kha(site.fleet);

    @AfterEach
    void close() {
        kha.close();
    }

    private Plan upgrade() {
        return kha.plan(site.layout.upgraded(site.definition, CrossingSite.PROGRAMS, 1));
    }

    private List<Diagnostic> shown() {
        return kha.verify(site.definition).findings().stream()
                .filter(it -> it.what().contains("by hand"))
                .toList();
    }

    private void paste(Object messages) {
        var file =
                (ObjectNode) YamlTrees.read(Definition.toYaml(site.definition)).getFirst();
        Matches.of(Pattern.compile("`((kubeadm|etcd|images): [^`]+)`"), messages.toString())
                .forEach(line ->
                        Merges.merge(file, (ObjectNode) YamlTrees.read(line).getFirst()));
        site.definition = Definition.parse(file.toString());
    }

    private void applyWithoutLoss(Plan plan) {
        assertEquals(List.of(), plan.destroys());
        kha.apply(confirmed(plan)).orThrow();
    }

    @Test
    @TakesTurns
    void thePrintedLinesKeepEachEdit() {
        HandEdit.ALL.forEach(edit -> edit.make(site.fleet));
        assertEquals(HandEdit.ALL.size(), shown().size(), () -> shown().toString());

        paste(upgrade().summary());
        assertEquals(2, shown().size(), "an upgrade keeps the kubelet's flags");
        paste(shown());
        applyWithoutLoss(kha.plan(site.definition));
        Converged.check(kha, site.definition);
        applyWithoutLoss(upgrade());

        HandEdit.ALL.forEach(edit -> assertTrue(edit.lasts(site.fleet), edit::toString));
    }

    @Test
    @TakesTurns
    void anUpgradeKeepsTheKeysOfSecrets() {
        kha.close();
        site = CrossingSite.withoutDefaults(site.layout);
        kha = Built.kha(site.fleet);
        site.fleet
                .hosts()
                .forEach(host -> host.write(
                        "/srv/keys/k.yaml", "resources: [{resources: [secrets], providers: [{identity: {}}]}]"));
        HandEdit.flag("kube-apiserver", "encryption-provider-config", "/srv/keys/k.yaml")
                .make(site.fleet);
        HandEdit.volume("kube-apiserver", "/srv/keys").make(site.fleet);

        var errors = upgrade().errors();
        assertEquals(2, errors.size(), errors::toString);
        errors.forEach(error -> assertTrue(error.what().contains("Secrets unreadable"), error::toString));
        paste(errors);
        assertFalse(upgrade().errors().isEmpty(), "kubeadm does not know the flag yet");
        applyWithoutLoss(kha.plan(site.definition));
        assertEquals(List.of(), upgrade().errors());
    }

    @Test
    void aFileThatCannotBeComparedRefusesThePlan() {
        site.fleet.host("m2").write(Notes.SETTINGS + "etcd-flags", "#".repeat(Read.File.LIMIT));
        HandEdit.flag("etcd", "heartbeat-interval", "150").make(site.fleet);
        var errors = upgrade().errors();
        assertTrue(errors.toString().contains("cannot tell what the step destroys"), errors::toString);
    }

    @Test
    @TakesTurns
    void probesImagesAndAddressesAreNamed() {
        var address = site.definition.host("m2").address();
        var probe =
                "livenessProbe: {failureThreshold: 8, initialDelaySeconds: 10, timeoutSeconds: 15, httpGet: {path: /livez, host: "
                        + address + "}}";
        HandEdit.field("kube-apiserver", "", "", probe).make(site.fleet);
        assertEquals(List.of(), shown());
        assertEquals(
                List.of(),
                kha.plan(site.definition.with(c -> c.images(i -> i.repository("example.org/k8s"))))
                        .destroys());
        var apiserver = HandEdit.manifest("kube-apiserver");
        var edits = List.of(
                new HandEdit("m2", apiserver, "the probe livenessProbe", "", "Threshold: 8", "Threshold: 30"),
                new HandEdit("m2", apiserver, "the image", "", "image: [^/]+", "image: example.org/k8s"),
                new HandEdit("m2", apiserver, "--advertise-address", "", "(-address=).*", "$10.0.0.0"),
                HandEdit.flag("etcd", "listen-peer-urls", "https://0.0.0.0:2380"));
        edits.forEach(edit -> edit.make(site.fleet));
        var plan = upgrade();
        edits.forEach(edit -> assertTrue(edit.isNamed(plan), () -> edit + plan.summary()));
        assertEquals(4, shown().size());
        assertFalse(shown().toString().contains(address), "a patch is for all masters");
        paste(shown());
        assertEquals(2, shown().size(), "no setting keeps one host's address");
    }

    @Test
    void aWiderSubnetIsAnEditThatNoSettingKeeps() {
        var wider =
                new HandEdit("m2", HandEdit.manifest("kube-controller-manager"), "--cluster-cidr", "", "/16", "/15");
        wider.make(site.fleet);

        assertTrue(wider.isNamed(upgrade()));
        assertTrue(shown().toString().contains("no setting of the definition can keep it"));
    }

    @Test
    void secretsAreNotShown() {
        HandEdit.flag("kube-apiserver", "oidc-client-secret", "hunter2").make(site.fleet);
        HandEdit.field("etcd", "", "", "env: [{name: API_TOKEN, value: hunter2}]")
                .make(site.fleet);
        new HandEdit("w1", HandEdit.CONFIG, "", "", "\\z", "staticPodURLHeader: {Authorization: [hunter2]}\n")
                .make(site.fleet);

        assertEquals(3, shown().size());
        var plan = upgrade();
        assertEquals(3, plan.destroys().size());
        assertFalse((shown() + plan.toJson()).contains("hunter2"));
    }

    @Test
    void anEditAfterThePlanStopsItsApply() {
        HandEdit.ALL.getFirst().make(site.fleet);
        var plan = upgrade();
        var late = HandEdit.flag("kube-apiserver", "v", "5");
        late.make(site.fleet);

        var failed = assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(plan)));
        assertTrue(failed.toString().contains("(--v)"), failed::toString);
        assertTrue(late.lasts(site.fleet));
    }

    @Test
    void anEditDuringTheApplyStopsItBeforeThatHost() {
        var late = HandEdit.flag("kube-apiserver", "v", "5");
        var outcome = kha.apply(upgrade(), Meanwhile.afterTheFirstChange(() -> late.make(site.fleet)));

        var failed = assertInstanceOf(Outcome.Failed.class, outcome);
        assertTrue(failed.toString().contains("(--v)"), failed::toString);
        assertTrue(late.lasts(site.fleet));
    }

    @Test
    void aRemovedSettingIsAnEditButAPendingOneOrAnotherSpellingIsNot() {
        var plain = site.definition;
        site.edit(c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.SCHEDULER, Map.of("v", "2"))
                .kubelet(Map.of("syncFrequency", "90s", "readOnlyPort", 0))));
        assertEquals(List.of(), shown());
        site.run(CrossingCommand.APPLY);
        new HandEdit("w1", HandEdit.CONFIG, "", "", "90s", "1m30s").make(site.fleet);
        new HandEdit("w1", HandEdit.CONFIG, "", "", "readOnlyPort: 0", "").make(site.fleet);
        assertEquals(List.of(), kha.plan(plain).destroys());

        var removed = new HandEdit("m2", HandEdit.manifest("kube-scheduler"), "--v", "", ".*--v=2.*\n", "");
        removed.make(site.fleet);
        assertEquals(1, shown().size());
        assertTrue(removed.isNamed(upgrade()));
    }
}
