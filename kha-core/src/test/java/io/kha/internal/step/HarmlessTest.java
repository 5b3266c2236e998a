package io.kha.internal.step;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Kha;
import io.kha.Loss;
import io.kha.Plan;
import io.kha.fixtures.UsersStep;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.step.Decision;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A step of kha's that can delete or overwrite, and says nothing, makes a plan destructive. Steps' cases and recorded plans fail for that. */
class HarmlessTest {
    private static final Op REMOVE = new Op.Remove("/etc/motd");
    private static final Cluster CLUSTER =
            Cluster.of("prod", c -> c.kubernetes("1.36.2").masters("10.0.0.1").network(Cni.bridge("10.244.0.0/16")));

    private static class Silent extends FixedReadsStep {
        private final List<Op> ops;

        Silent(StepId id, Op... ops) {
            super(id, "the host is tidy", List.<Read<?>>of(Read.file("/etc/motd")));
            this.ops = List.of(ops);
        }

        @Override
        public Decision decide(Seen seen, Fleet fleet) {
            return Decision.change("it is not", ops);
        }
    }

    private static final class Naming extends Silent implements Destructive {
        Naming(StepId id) {
            super(id, REMOVE);
        }

        @Override
        public List<Loss> losses(Seen seen, Fleet fleet) {
            return List.of(Loss.of("greeting", seen.host().name(), "/etc/motd", id(), "it is deleted"));
        }
    }

    private static Plan plan(Step step) {
        var recipe = Recipe.of(List.of(Placement.on(Cluster::hosts, step)));
        try (var kha = Kha.over(SimulatedFleet.of(CLUSTER), o -> o.recipe(recipe))) {
            var plan = kha.plan(CLUSTER);
            assertEquals(1, plan.changes(), plan::summary);
            return plan;
        }
    }

    private static List<String> unexplained(StepId id, Op... ops) {
        return Harmless.unexplained(new Silent(id), "m1", List.of(ops)).stream()
                .map(Loss::name)
                .toList();
    }

    private static Op api(String method, String path) {
        return new Op.Api("ask", method, path, "application/json", Content.of(""), Map.of());
    }

    @Test
    void aStepThatDeletesAFileInSilenceDestroysIt() {
        var plan = plan(new Silent(StepId.HOST_TIME, REMOVE));
        assertEquals(
                List.of(Loss.UNEXPLAINED + " remove /etc/motd"),
                plan.destroys().stream().map(l -> l.kind() + " " + l.name()).toList());
        assertTrue(plan.toString().endsWith("destroys whatever 1 operation may delete or overwrite"), plan::toString);
    }

    @Test
    void aNamedLossCoversOnlyWhatTheTableListsForItsStep() {
        assertEquals(
                List.of("greeting"),
                plan(new Naming(StepId.SETTINGS_DROPPED_FILES)).destroys().stream()
                        .map(Loss::kind)
                        .toList());
        assertEquals(
                List.of("greeting", Loss.UNEXPLAINED),
                plan(new Naming(StepId.HOST_TIME)).destroys().stream()
                        .map(Loss::kind)
                        .toList());
    }

    @Test
    void aUsersStepNeedsNoneEvenWithAnIdOfKhas() {
        assertFalse(plan(new UsersStep("host/time", REMOVE)).isDestructive());
    }

    @Test
    void everyWayToDeleteOrOverwriteCounts() {
        assertEquals(
                List.of(
                        "write /etc/motd",
                        "run rm /etc/motd",
                        "script reset",
                        "patch /api/v1/nodes/a",
                        "delete /api/v1/nodes/a",
                        "delete /api/v1/namespaces/a/pods/b/eviction",
                        "sysctl vm.swappiness"),
                unexplained(
                        StepId.HOST_TIME,
                        NeededOps.written("/etc/motd", "0644", Content.of("")),
                        NeededOps.command(List.of("rm", "/etc/motd"), Duration.ofSeconds(1), Map.of()),
                        HostScript.of("reset").attached(Duration.ofSeconds(1), Map.of()),
                        api("PUT", "/api/v1/nodes/a"),
                        api("DELETE", "/api/v1/nodes/a?propagationPolicy=Background"),
                        api("POST", "/api/v1/namespaces/a/pods/b/eviction"),
                        api("POST", "/api/v1/namespaces"),
                        new Op.Sysctl("vm.swappiness", "1"),
                        new Op.MakeDirectory("/srv", "0755", "root:root")));
    }

    @Test
    void aReasonHoldsOnlyForItsSteps() {
        var hosts = NeededOps.written("/etc/hosts", "0644", Content.of(""));
        assertEquals(List.of(), unexplained(StepId.HOST_HOSTS, hosts));
        assertEquals(List.of("remove /etc/hosts"), unexplained(StepId.HOST_HOSTS, new Op.Remove("/etc/hosts")));
        assertEquals(List.of("write /etc/hosts"), unexplained(StepId.HOST_TIME, hosts));
    }

    @ParameterizedTest
    @CsvSource({
        "RUNTIME_ACCESS_CHANGED, write, /var/lib/kubelet/config.json",
        "UPGRADE_RUNTIME, remove, /var/lib/kubelet/config.json",
        "UPGRADE_HOST, remove, /etc/apt/preferences.d/kha-containerd",
        "UPGRADE_KUBELET, write, /etc/containerd/config.toml",
        "UPGRADE_KUBELET, remove, /var/lib/kha/containerd-restart",
        "RESTORE_PREPARED, write, /usr/local/bin/etcdutl",
        "NODE_FILES, remove, /var/lib/cni/networks/kha/10.244.0.2",
        "ADOPT_NODE, write, /var/lib/kubelet/kubeadm-flags.env",
        "BINARIES_NODE, remove, /opt/kubernetes/bin/1.35.6-a1d83cb8/kube-proxy",
        "SETTINGS_KUBELET_STATE, remove, /var/lib/kubelet/pki/kubelet-serving.pem",
        "ENCRYPTION_KEYS, script, rewrite-secrets"
    })
    void whatStepsSeldomDoHasAReason(StepId id, String verb, String what) {
        Op op = switch (verb) {
            case "write" -> NeededOps.written(what, "0644", Content.of(""));
            case "remove" -> new Op.Remove(what);
            default -> HostScript.of(what).attached(Duration.ofSeconds(1), Map.of());
        };
        assertEquals(List.of(), unexplained(id, op));
    }

    @Test
    void aStepThatShouldNameItsLossesHasToBeDestructive() {
        assertEquals(List.of("remove /etc/motd"), unexplained(StepId.RESET_HOST, REMOVE));
    }

    @ParameterizedTest
    @CsvSource({
        "write /var/lib/kha/backups/1-upgrade/snapshot.db, ''",
        "remove /var/lib/kha/backups/1-upgrade/snapshot.db, ''",
        "run rm -rf /var/lib/kha, ''",
        "run rm -rf --one-file-system /var/lib/kha/backups /etc/kha/snapshots, ''",
        "run rm -rf --one-file-system /var/lib/kha/backups/timer, destroy/cluster leaving/reset reset/host timer/set timer/tried",
        "remove /var/lib/kha/originals-0123, settings/dropped-files",
        "write /var/lib/kha/originals-0123, binaries/control-plane-set host/files host/originals host/repositories"
                + " runtime/settings runtime/settings-used settings/control-plane"
    })
    void noWildcardCoversBackupsOrOriginals(String op, String steps) {
        assertEquals(steps, allowed(op));
    }

    @ParameterizedTest
    @CsvSource({
        "run any, ''",
        "sysctl any, system/sysctl",
        "write /any, binaries/control-plane-set destroy/cluster existing-etcd/files host/files leaving/reset reset/host restore/keys"
                + " settings/control-plane settings/dropped-files",
        "remove /any, destroy/cluster existing-etcd/files leaving/reset reset/host settings/dropped-files",
        "patch /any, addons/objects-removed chart-objects cloud/controller manifests manifests-objects network/flannel network/manifest",
        "delete /any, addons/objects-removed cloud/controller manifests network/manifest"
    })
    void onlyStepsWhoseTargetsUsersChooseHaveABareWildcard(String op, String steps) {
        assertEquals(steps, allowed(op));
    }

    private static String allowed(String op) {
        return Stream.of(StepId.values())
                .map(StepId::id)
                .filter(id -> Harmless.ALL.stream().anyMatch(reason -> reason.covers(id, op)))
                .sorted()
                .collect(Collectors.joining(" "));
    }

    @Test
    void theTableHasOnlyStepsThatExist() {
        var listed = new TreeSet<String>();
        Harmless.ALL.forEach(reason -> listed.addAll(reason.steps()));
        Stream.of(StepId.values()).map(StepId::id).forEach(listed::remove);
        assertEquals(List.of(), List.copyOf(listed));
    }

    /** A script that no test plans would otherwise show as a loss first in a user's plan. */
    @Test
    void theTableHasEveryScriptOfAPlanAndNoOther() throws IOException {
        var scripts = new TreeSet<String>();
        try (var files = Files.list(Path.of("src/main/resources/io/kha/internal/render/scripts"))) {
            for (var file : files.toList()) {
                if (Files.readString(file).contains("# plan:")) {
                    scripts.add("script " + file.getFileName().toString().replace(".sh", ""));
                }
            }
        }
        scripts.remove("script snapshot-timer"); // the timer runs it, not a step
        var listed = new TreeSet<String>();
        Harmless.ALL.forEach(reason -> listed.add(reason.op()));
        listed.removeIf(op -> !op.startsWith("script "));
        assertEquals(scripts, listed);
    }
}
