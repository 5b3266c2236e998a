package io.kha.internal.recipe.binaries;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.Kubeconfig;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NeedsControlPlane;
import io.kha.internal.step.Scope;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Checks on each master that the controller-manager's own rights are small, that its controllers have theirs, and who gets its metrics. */
public final class ControllerManagerCheck extends NamedCheck implements NeedsControlPlane {
    private static final UnitProgram MANAGER = UnitProgram.CONTROLLER_MANAGER;
    private static final List<String> FIRST_LINE = List.of("bash", "-c", "\"$@\" 2>&1 | head -n 1", "first-line");
    private static final Remedies BINDINGS = Remedies.of(
            "look for changed roles in ", Remedies.inspect(List.of(), "kubectl get clusterrolebindings -o wide"));

    /** A question, what its answer begins with, and what is wrong otherwise. */
    private record Question(Read.Command read, String expected, String otherwise, Remedies remedy) {}

    public ControllerManagerCheck() {
        super("controller-manager/rights", MANAGER::hosts);
    }

    private static List<Question> questions(Host master, Cluster cluster) {
        var api = Names.apiserver(master, cluster);
        var all = new ArrayList<>(List.of(
                new Question(
                        mayCreate("serviceaccounts", "system:" + MANAGER, api),
                        "yes",
                        "the controller-manager is not allowed to create the service accounts of its controllers",
                        BINDINGS),
                new Question(
                        mayCreate("pods", "system:" + MANAGER, api),
                        "no",
                        "the controller-manager itself may create pods, which only its controllers need",
                        BINDINGS),
                new Question(
                        mayCreate("pods", "system:serviceaccount:kube-system:replicaset-controller", api),
                        "yes",
                        "the ReplicaSet controller is not allowed to create pods",
                        BINDINGS)));
        new UnitHealth(MANAGER, master, cluster)
                .server()
                .filter(_ -> Release.of(cluster).hasSecurePorts())
                .ifPresent(server -> {
                    all.add(new Question(
                            metrics(Kubeconfig.ADMIN, server),
                            "# HELP",
                            server + "/metrics does not answer the administrator's certificate",
                            Remedies.of(
                                    "read ", Remedies.inspect(master, "journalctl -u " + MANAGER), " on the host")));
                    all.add(new Question(
                            metrics(
                                    (cluster.serviceProxy().isKubeProxy() ? UnitProgram.PROXY : UnitProgram.KUBELET)
                                            .kubeconfig(),
                                    server),
                            "Error from server (Forbidden)",
                            server + "/metrics does not refuse an unauthorized client",
                            KeyEdits.remove(
                                            "authorization-always-allow-paths from the extraArgs",
                                            "kubeadm.extraArgs.controllerManager.authorization-always-allow-paths")
                                    .orAfter(", ", "or ", BINDINGS)));
                });
        return all;
    }

    private static Read.Command mayCreate(String resource, String user, String api) {
        return Read.passing(
                "env",
                "HOME=/run/kha",
                "kubectl",
                "--kubeconfig=" + Kubeconfig.ADMIN,
                "--server=" + api,
                "--request-timeout=10s",
                "--namespace=kube-system",
                "--as=" + user,
                "auth",
                "can-i",
                "create",
                resource);
    }

    private static Read.Command metrics(String kubeconfig, String server) {
        return Read.passing(Stream.concat(FIRST_LINE.stream(), Apiservers.get(kubeconfig, server, "/metrics").stream())
                .toArray(String[]::new));
    }

    private static Stream<Read.Command> healths(Host master, Cluster cluster) {
        return Stream.of(UnitProgram.APISERVER, MANAGER)
                .map(program -> new UnitHealth(program, master, cluster).read());
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Stream.<Read<?>>concat(
                        healths(scope.host(), scope.cluster()),
                        questions(scope.host(), scope.cluster()).stream().map(Question::read))
                .toList();
    }

    @Override
    public List<Diagnostic> findings(Fleet fleet) {
        var findings = new ArrayList<Diagnostic>();
        for (var master : fleet.answering(hosts(fleet.cluster()))) {
            var seen = fleet.seen(master);
            if (!healths(master, fleet.cluster())
                    .allMatch(read -> seen.get(read).ok())) {
                continue; // binaries/units tells of that
            }
            for (var question : questions(master, fleet.cluster())) {
                var answer = seen.get(question.read());
                if (answer.out().isBlank()) {
                    throw CommandOutput.unknown(seen, question.read());
                }
                if (!answer.out().startsWith(question.expected())) {
                    findings.add(warning(fleet, master.name(), question.otherwise(), question.remedy()));
                }
            }
        }
        return findings;
    }
}
