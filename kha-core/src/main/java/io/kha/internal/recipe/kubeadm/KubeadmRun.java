package io.kha.internal.recipe.kubeadm;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.internal.logs.Awaiting;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.binaries.SettingsKept;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.recipe.state.NodeIdentity;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.KubeadmSettings;
import io.kha.internal.render.KubeadmTimeouts;
import io.kha.internal.render.OlderDocuments;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.SecondTry;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import io.kha.transport.RunState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A run of kubeadm that makes a host a node. The run is detached, so that it survives the connection, and leaves a marker file after
 * success. An interrupted run is repeated with the same configuration, and then ignores the files that the first run left. Without the
 * kubelet's kubeconfig the marker does not count, because the host was reset.
 */
public record KubeadmRun(String verb, String mark) {

    private static final List<String> LEFTOVERS = List.of(
            "DirAvailable--etc-kubernetes-manifests",
            "FileAvailable--etc-kubernetes-bootstrap-kubelet.conf",
            "FileAvailable--etc-kubernetes-kubelet.conf",
            "FileAvailable--etc-kubernetes-manifests-kube-apiserver.yaml",
            "FileAvailable--etc-kubernetes-manifests-kube-controller-manager.yaml",
            "FileAvailable--etc-kubernetes-manifests-kube-scheduler.yaml",
            "FileAvailable--etc-kubernetes-pki-ca.crt",
            "Port-10250",
            "Port-10257",
            "Port-10259");

    public static final KubeadmRun INIT = new KubeadmRun("init", Notes.MASTER);

    static final KubeadmRun JOIN = new KubeadmRun("join", Notes.MASTER);

    /**
     * Refuses changed settings of a running cluster. Empty if the settings are the same as in kubeadm's document on the host, or if
     * there is no document.
     */
    Optional<Decision> otherSettings(Seen seen, Fleet fleet) {
        return otherSettings(seen, fleet, _ -> true);
    }

    private Optional<Decision> otherSettings(Seen seen, Fleet fleet, Predicate<String> counts) {
        var cluster = fleet.cluster();
        var changed = KubeadmSettings.changed(seen.text(config()), cluster, seen.host()).stream()
                .filter(counts)
                .toList();
        return KubeadmSettings.nodeName(seen.text(config()))
                .flatMap(name -> NodeIdentity.refusal(seen.host(), name, fleet))
                .or(() -> changed.isEmpty()
                        ? Optional.empty()
                        : Optional.of(settingsRefusal(seen, fleet, changed, config())));
    }

    /** Refuses a definition that gives a node another role, name or port than it has. Other settings may differ. */
    public static Optional<Decision> otherNode(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var run = new KubeadmRun("join", cluster.masters().contains(seen.host()) ? Notes.MASTER : Notes.WORKER);
        if (seen.file(run.mark).size() > 0) {
            return Optional.of(SettingsKept.otherWay(seen, cluster));
        }
        Predicate<String> ports = name -> name.startsWith("kubeadm.bindPort");
        return run.marked(seen)
                ? run.otherSettings(seen, fleet, ports)
                        .or(() -> INIT.marked(seen) ? INIT.otherSettings(seen, fleet, ports) : Optional.empty())
                : run.roleChange(seen, fleet);
    }

    /** The refusal to change settings of a node. */
    public static Decision settingsRefusal(Seen seen, Fleet fleet, List<String> changed, String said) {
        var cluster = fleet.cluster();
        var remedy = Remedies.of(
                "keep the cluster's settings. kha does not change them on existing nodes",
                changed.stream().anyMatch(name -> name.matches(".*[eE]ndpoint.*"))
                        ? Remedies.NONE
                        : changed.stream().anyMatch(name -> name.startsWith("cloudProvider.providerId"))
                                ? Remedies.alternative("; ", "or ", Remedies.rejoin(cluster, seen.host()))
                                : Remedies.alternative(
                                        "; ",
                                        "or change them by hand on all hosts, as in Kubernetes' documentation, and then in ",
                                        said));
        var what = "the host is already a node, and its settings in " + said + " differ from the definition";
        return new Decision.Refused(remedy.error(
                ErrorCode.UNSUPPORTED, cluster.wording(), seen.host().name(), what, String.join(", ", changed)));
    }

    String id() {
        return verb.equals("init") ? Names.INIT_RUN : Names.JOIN_RUN;
    }

    String config() {
        return verb.equals("init") ? Names.INIT_DOCUMENT : Names.JOIN_DOCUMENT;
    }

    public List<Read<?>> reads() {
        return Lists.with(Roles.reads(), new Read.Run(id()), Read.text(config()), Read.file(Notes.REBUILT));
    }

    /** Refuses to turn a master into a worker or the reverse, which kubeadm does only after a reset. */
    Optional<Decision> roleChange(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (!Roles.isNode(seen) || marked(seen)) {
            return Optional.empty();
        }
        if (NodeIdentity.isClone(seen.host(), fleet)) {
            return NodeIdentity.refusal(seen.host(), fleet);
        }
        var master = mark.equals(Notes.MASTER);
        var reset = Release.of(cluster).reset();
        return Optional.of(Reported.refused(
                fleet,
                seen.host().name(),
                "the host is already a " + (master ? "worker" : "master") + ", but the definition makes it a "
                        + (master ? "master" : "worker"),
                !cluster.etcdMembers().contains(seen.host())
                                || !fleet.advisory()
                                        .seen(seen.host())
                                        .file(Notes.ETCD_FORMED)
                                        .exists()
                        ? Remedies.of("keep the host's role")
                                .or(
                                        "or first apply a definition that names the host in ",
                                        Remedy.LEAVING.on(seen.host()),
                                        Remedy.APPLY.as(""),
                                        Remedies.manual(", and then this one"))
                        : Remedies.of("keep the host's role")
                                .or(
                                        "or ",
                                        Remedies.manual("drain the node"),
                                        ", run ",
                                        Remedies.command(List.of(), "kubectl delete node " + seen.host()),
                                        ", and on the host ",
                                        master ? "" : "stop and disable keepalived and the load balancer, and ",
                                        "run ",
                                        Remedies.command(seen.host(), reset),
                                        reset.contains(" --skip-phases")
                                                ? " (a reset without --skip-phases can delete the data of an etcd member)"
                                                : "",
                                        ", then ",
                                        Remedy.RETRY)));
    }

    /** Whether this run has made the host a node, and the host was not reset since. */
    boolean marked(Seen seen) {
        return seen.file(mark).exists() && seen.get(Roles.KUBELET).exists();
    }

    private RunState state(Seen seen) {
        return seen.get(new Read.Run(id()));
    }

    /** Whether the run was ever started on the host. */
    boolean started(Seen seen) {
        return state(seen).status() != RunState.Status.ABSENT;
    }

    /** Whether the run has ended without a result, as when the host lost power. */
    boolean wasLost(Seen seen) {
        return state(seen).status() == RunState.Status.LOST;
    }

    /** Whether the run succeeded, with or without its marker file, and the host was not reset since. */
    boolean succeeded(Seen seen) {
        return state(seen).succeeded() && seen.get(Roles.KUBELET).exists();
    }

    /** The reason for the run, in words. */
    String reason(Seen seen, String never) {
        if (!seen.get(Roles.KUBELET).exists()
                && (seen.file(mark).exists() || state(seen).succeeded())) {
            return "the host was reset: " + Roles.KUBELET.path() + " is gone";
        }
        return started(seen) ? "an earlier run of kubeadm did not finish" : never;
    }

    /**
     * The operations of the run, or the rest of them. If the run is still under way, the same command is given, so that kha waits for it.
     */
    List<Op> ops(Seen seen, Cluster cluster, Content configuration, List<String> options) {
        var ops = new ArrayList<Op>();
        var state = state(seen);
        if (!succeeded(seen)) {
            ops.addAll(Roles.withoutMarks(seen));
            ops.add(NeededOps.written(config(), "0600", configuration));
            if (OlderDocuments.needed(cluster)) {
                ops.add(NeededOps.written(OlderDocuments.PATH, "0600", OlderDocuments.of(cluster, configuration)));
            }
            if (!Release.of(cluster).joins()) { // kubeadm starts it only after preflight checks, which are skipped
                ops.add(new Op.Unit(Names.KUBELET, Op.Unit.Action.START_NO_WAIT));
            }
            var first = exec(seen.host(), cluster, argv(cluster, options, false, false));
            var again = new SecondTry(first).on(exec(seen.host(), cluster, argv(cluster, options, true, false)));
            // A node that has its certificate does not get a second one: kubeadm would refuse its name. A kubelet that
            // boots in the middle of a join fetches it by itself, maybe between plan and apply.
            var joined = new SecondTry(first)
                    .on(exec(seen.host(), cluster, argv(cluster, options, true, true)))
                    .partOf(again);
            // A restore gives the first master etcd's data before kubeadm runs.
            var restored = verb.equals("init")
                    && cluster.etcd().isStacked()
                    && seen.file(Notes.ETCD_FORMED).exists();
            // The first master was lost before this one's join was marked.
            var successor = verb.equals("init") && !cluster.etcd().isStacked() && Roles.hasControlPlane(seen);
            // A rebuilt host keeps users' static pods, and the copies in etcd's folder.
            var next = !started(seen)
                            && !restored
                            && !successor
                            && !seen.file(Notes.REBUILT).exists()
                    ? first
                    : verb.equals("join")
                                    && seen.get(Roles.KUBELET).exists()
                                    && Release.of(cluster).joinSkipsPhases()
                            ? joined
                            : again;
            ops.add(Stream.of(first, again, joined)
                    .filter(e -> state.status() == RunState.Status.RUNNING
                            && state.intent().equals(e.intent()))
                    .findFirst()
                    .map(Op.Exec::joining)
                    .orElse(next));
        }
        ops.add(NeededOps.written(mark, "0644", Content.of("")));
        return ops;
    }

    /** The command that an operator can run again on a master. */
    public List<String> again(Cluster cluster) {
        return argv(cluster, List.of(), false, false);
    }

    private List<String> argv(Cluster cluster, List<String> options, boolean again, boolean started) {
        var release = Release.of(cluster);
        var argv = new ArrayList<String>();
        var environment = release.environment(cluster.images().repository());
        if (!environment.isEmpty()) {
            argv.add("env");
            environment.forEach((name, value) -> argv.add(name + "=" + value));
        }
        argv.addAll(List.of(
                "kubeadm",
                release.joins() ? verb : "init",
                "--config",
                OlderDocuments.needed(cluster) ? OlderDocuments.PATH : config()));
        argv.addAll(options);
        if (verb.equals("init") && !cluster.serviceProxy().isKubeProxy()) {
            argv.add("--skip-phases=addon/kube-proxy"); // from 1.31 on kubeadm notes that in kubeadm-config, as
            // proxy.disabled
        }
        var ignored = new TreeSet<>(cluster.kubeadm().ignorePreflight());
        if (again) {
            ignored.addAll(LEFTOVERS);
            ignored.addAll(StackedEtcd.leftovers(cluster));
            if (release.checksPlainPorts()) {
                ignored.addAll(List.of("Port-10251", "Port-10252"));
            }
            ignored.add("Port-" + cluster.kubeadm().bindPort());
        }
        argv.addAll(release.preflight(ignored));
        if (started) {
            argv.add("--skip-phases=preflight,kubelet-start");
        }
        return argv;
    }

    private Op.Exec exec(Host host, Cluster cluster, List<String> argv) {
        var release = Release.of(cluster);
        var makes = new HashMap<Read<?>, Object>(Map.of(
                Roles.ADMIN,
                Op.Unsettled.UNSETTLED,
                Roles.KUBELET,
                Roles.WRITTEN,
                new Read.Unit("kubelet.service"),
                Op.Unsettled.UNSETTLED));
        if (cluster.mastersRunPods()
                && mark.equals(Notes.MASTER)) { // also a Node that exists gets the label against load balancers
            makes.put(ApiLists.NODES, Op.Unsettled.UNSETTLED);
        }
        if (verb.equals("init") && release.leavesSuperAdmin(cluster.programs())) {
            makes.put(Roles.SUPER_ADMIN, Roles.WRITTEN);
        }
        var limit = KubeadmTimeouts.limit(cluster, 3); // for the kubelet, its certificate, and the control plane
        if (mark.equals(Notes.WORKER)) {
            return HostScript.of(id()).awaiting(Awaiting.KUBEADM).with(argv).detached(limit, makes);
        }
        return equals(JOIN) && release.kubeletAsksOwnApiserver()
                ? HostScript.of(id())
                        .awaiting(Awaiting.KUBEADM)
                        .with(argv)
                        .restarting(host, cluster)
                        .detached(limit, makes)
                : Awaiting.KUBEADM.on(new Op.Exec(argv, null, id(), limit, makes));
    }
}
