package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;

import io.kha.Addons;
import io.kha.Cluster;
import io.kha.Definition;
import io.kha.DefinitionReader;
import io.kha.Diagnostic;
import io.kha.Health;
import io.kha.Host;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Manifests;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.PlannedOp;
import io.kha.testing.Fault;
import io.kha.transport.Op;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs the scenarios of {@link GarbledMessagesTest}, and returns by their names what programs act on. The messages that it has seen are
 * under {@link #MESSAGES}. The result has only the JDK's types, so that two class loaders can compare theirs.
 */
public final class MessageScenarios implements Supplier<Map<String, List<String>>> {
    static final String MESSAGES = "messages";

    /** The scenario that does read a message. */
    static final String READER = "a reader of messages";

    private static final String VALID = """
            name: prod
            kubernetes: 1.36.2
            masters: [10.0.0.11]
            network: {flannel: 10.244.0.0/16}
            """;

    private static final List<String> MISTAKES = List.of(
            "kubeadm: {kubelet: {maxPods: \"50\", maxPod: 50}}",
            "wokers: [10.0.0.21]\nruntime: dokcer\nport: 1",
            "workers: [10.0.0.11, 10.0.0.300, \"w[3:1]\"]",
            "workers: [a, b\ndns: {}",
            "etcd: {clientPort: 6443}\nendpoint: {vip: 10.244.0.1}",
            "pki: {leafValidity: 90, etcdCa: {certificate: {file: no.crt}, key: secret}}",
            "addons: {install: [{name: a, manifests: {text: 'kind: ['}}]}",
            "system: {sysctl: {net.ipv4.ip_forward: '0'}, files: {etc/a: b}}");

    /** The operations that are planned on an undisturbed cluster. */
    private static final List<CrossingOperation> OPERATIONS = List.of(
            CrossingOperation.UPGRADE,
            CrossingOperation.SETTINGS,
            CrossingOperation.ENDPOINT,
            CrossingOperation.REPAIR,
            CrossingOperation.RESTORE,
            CrossingOperation.RESET_HOST,
            CrossingOperation.LOST_FILES,
            CrossingOperation.DEAD_MASTER,
            CrossingOperation.FULL_ETCD,
            CrossingOperation.EXPIRED,
            CrossingOperation.RENEW_DAMAGED,
            CrossingOperation.CHARTS);

    /** The events that come before an upgrade. */
    private static final List<CrossingEvent> EVENTS = List.of(
            CrossingEvent.MASTER_DIES,
            CrossingEvent.WORKER_DIES,
            CrossingEvent.QUORUM_LOST,
            CrossingEvent.DRAIN_BLOCKS,
            CrossingEvent.FILE_EDITED,
            CrossingEvent.DISK_READ_ONLY,
            CrossingEvent.DISK_STALLED,
            CrossingEvent.NO_DNS_RECORD,
            CrossingEvent.LOGIN_REFUSED);

    private final Map<String, List<String>> results = new LinkedHashMap<>();
    private final List<String> messages = new ArrayList<>();
    private List<String> facts = new ArrayList<>();

    @Override
    public Map<String, List<String>> get() {
        definitions();
        OPERATIONS.forEach(operation -> onCluster("operation " + operation, site -> {
            operation.prepare(site);
            inspect(site, operation.command());
        }));
        EVENTS.forEach(event -> onCluster("event " + event, site -> {
            CrossingOperation.UPGRADE.prepare(site);
            event.strike(site, CrossingCommand.APPLY, new SplittableRandom(1), new StringBuilder());
            site.syncPdb();
            inspect(site, CrossingCommand.APPLY);
        }));
        applies();
        results.put(MESSAGES, messages);
        return results;
    }

    private void definitions() {
        for (var mistake : MISTAKES) {
            var text = VALID + mistake;
            scenario(
                    "validate " + mistake,
                    () -> note(DefinitionReader.confined()
                            .addresses(_ -> true)
                            .text("a.yaml", text)
                            .validate()));
            scenario("read " + mistake, () -> note(Definition.parse(text).warnings()));
        }
        scenario(
                "build",
                () -> note(Cluster.of(
                                "Prod!", c -> c.kubernetes("1.36").masters(Host.of("10.0.0.1"), Host.of("10.0.0.1")))
                        .warnings()));
        scenario(
                READER,
                () -> Definition.parse(VALID + MISTAKES.getFirst())
                        .warnings()
                        .forEach(it -> facts.add("" + it.what().contains("kubelet"))));
    }

    private void applies() {
        onCluster("a kubelet field of the wrong type", site -> {
            site.edit(c -> c.kubeadm(k -> k.kubelet(Map.of("maxPods", "50"))));
            apply(site, CrossingCommand.APPLY);
        });
        onCluster("another cluster's host", site -> {
            site.fleet.host("w1").write("/var/lib/kha/cluster", "other\n");
            inspect(site, CrossingCommand.RESET);
        });
        onCluster("two silent workers", site -> {
            site.definition.workers().forEach(site::switchOff);
            inspect(site, CrossingCommand.APPLY);
        });
        onCluster("postponed work", site -> {
            CrossingOperation.RENEW_DAMAGED.prepare(site);
            apply(site, CrossingCommand.RENEW);
        });
        onCluster("pods that find no node", site -> {
            var nowhere = CrossingSite.WEB
                    .replace("web", "shop")
                    .replace("spec: {containers", "spec: {nodeSelector: {disk: ssd}, containers");
            site.edit(c -> c.addons(Addons.of(Manifests.of("shop", nowhere))));
            apply(site, CrossingCommand.APPLY);
            inspect(site, CrossingCommand.APPLY);
        });
        for (var fault : List.of(Fault.exit(1, "Cannot allocate memory"), Fault.diskFull(), Fault.powerCut())) {
            onCluster("fault " + fault, site -> {
                site.addWorker();
                site.fleet.failAt(point -> point.host().equals("w3") && point.op() instanceof Op.WriteFile, fault);
                apply(site, CrossingCommand.APPLY);
            });
        }
    }

    private void onCluster(String name, Consumer<CrossingSite> work) {
        scenario(name, () -> work.accept(CrossingSite.running(Layout.INIT, true)));
    }

    private void scenario(String name, Runnable work) {
        facts = new ArrayList<>();
        results.put(name, facts);
        attempt(work);
    }

    private void attempt(Runnable work) {
        try {
            work.run();
        } catch (KhaException e) {
            facts.add("thrown " + e.getClass().getSimpleName() + " " + e.code());
            messages.add(String.valueOf(e.getMessage()));
            note(e.diagnostics());
        }
    }

    private void inspect(CrossingSite site, CrossingCommand command) {
        try (var kha = Built.kha(site.fleet)) {
            attempt(() -> verify(kha, site.definition));
            attempt(() -> {
                var status = kha.status(site.definition);
                note(status.health());
                note(status.diagnostics());
            });
            note(command.plan().apply(kha, site));
        }
    }

    private void verify(Kha kha, Cluster cluster) {
        var report = kha.verify(cluster);
        report.health().ifPresent(this::note);
        note(report.findings());
        facts.add("root cause");
        note(report.rootCause().stream().toList());
    }

    private void apply(CrossingSite site, CrossingCommand command) {
        try (var kha = Built.kha(site.fleet)) {
            var plan = command.plan().apply(kha, site);
            note(plan);
            var outcome = kha.apply(confirmed(plan));
            facts.add("outcome " + outcome.getClass().getSimpleName() + " " + outcome.changes());
            note(outcome.diagnostics());
            if (outcome instanceof Outcome.Stopped it) {
                facts.add("changed " + it.changedHosts() + " " + it.unverified());
                note(it.remaining());
            }
        }
    }

    private void note(Plan plan) {
        note(plan.diagnostics());
        for (var step : plan.steps()) {
            var ops = step.ops().stream().map(PlannedOp::kind).toList();
            facts.add("step " + List.of(step.id(), step.host(), step.open(), ops));
            messages.addAll(List.of(step.title(), step.reason()));
        }
        for (var it : plan.highlights()) {
            facts.add("highlight " + List.of(it.kind(), it.subject(), it.hosts(), it.action(), it.components()));
            messages.add(it.toString());
        }
        for (var loss : plan.destroys()) {
            facts.add("loss " + List.of(loss.kind(), loss.host(), loss.name()));
            messages.add(loss.what());
        }
    }

    private void note(Health health) {
        facts.add("health " + List.of(health.state(), health.failuresTolerated(), health.differs()));
        messages.add(health.reason());
    }

    private void note(List<Diagnostic> all) {
        for (var it : all) {
            facts.add(it.severity() + " " + it.code() + " "
                    + List.of(
                            it.where(),
                            it.source(),
                            it.line(),
                            it.column(),
                            it.hosts(),
                            it.check(),
                            it.step(),
                            it.exit()));
            messages.addAll(List.of(it.what(), it.headline(), it.remedy()));
            messages.addAll(it.details());
            for (var remedy : it.remedies()) {
                facts.add("remedy " + remedy.actions());
                messages.add(remedy.text());
            }
        }
    }
}
