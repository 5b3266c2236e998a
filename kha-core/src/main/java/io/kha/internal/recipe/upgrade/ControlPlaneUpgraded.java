package io.kha.internal.recipe.upgrade;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.Version;
import io.kha.internal.adoption.NodeFiles;
import io.kha.internal.pki.LeafRequest;
import io.kha.internal.recipe.base.AddonScripts;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.certificates.KubeadmRenewed;
import io.kha.internal.recipe.components.Components;
import io.kha.internal.recipe.components.StaticPods;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.RaftSnapshot;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.recipe.network.SharedResolver;
import io.kha.internal.recipe.node.KubernetesPresent;
import io.kha.internal.recipe.node.VersionSkew;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.MountedKubeconfigs;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.render.AdmissionPlugins;
import io.kha.internal.render.EtcdUser;
import io.kha.internal.render.FeatureGates;
import io.kha.internal.render.KubeadmValidity;
import io.kha.internal.render.OwnUrls;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.FlagValues;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Upgrades the control plane, one master at a time, before any kubelet: a new kubelet must not meet an old apiserver behind the VIP. */
public final class ControlPlaneUpgraded extends NamedStep implements MaintenanceStep, Disruptive {
    private static final Map<String, Kubeadm.Component> PROGRAMS = Collections.unmodifiableMap(new TreeMap<>(Map.of(
            "kube-apiserver",
            Kubeadm.Component.APISERVER,
            "kube-controller-manager",
            Kubeadm.Component.CONTROLLER_MANAGER,
            "kube-scheduler",
            Kubeadm.Component.SCHEDULER)));

    public ControlPlaneUpgraded() {
        super(StepId.UPGRADE_CONTROL_PLANE, "the control plane has the definition's version");
    }

    @Override
    public Set<Outage> outages(Host host, Cluster cluster, List<Op> ops) {
        return cluster.etcd().isStacked()
                ? Set.of(Outage.APISERVER_RESTART, Outage.ETCD_RESTART)
                : Set.of(Outage.APISERVER_RESTART);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = Lists.concat(Roles.reads(), Pending.MANIFESTS, List.of(Pending.UPGRADE.read()));
        // So it is read again afterwards, and hardening sees that kubeadm has written it for root.
        return EtcdUser.isWanted(scope.cluster()) && scope.cluster().etcd().isStacked()
                ? Lists.with(reads, StackedEtcd.MANIFEST)
                : reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        // The manifests of an init or join that has failed are written anew when it is repeated.
        var has = Pending.manifestVersion(seen, cluster)
                .filter(_ -> Roles.isMaster(fleet.advisory().seen(seen.host())));
        var reason = Pending.UPGRADE.or(seen, has.map("the control plane has Kubernetes "::concat));
        if (reason.isEmpty()) {
            return Decision.satisfied();
        }
        var refusal = has.flatMap(version -> VersionSkew.refusal(seen, fleet, version))
                .or(() -> refusal(seen, fleet));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        var first = Apiservers.existing(fleet).stream()
                .takeWhile(master -> !master.equals(seen.host()))
                // A master that has joined since has the version already, and has not run `kubeadm upgrade apply`.
                .noneMatch(master ->
                        fleet.seen(master).get(AddonsUpgraded.DUE.read()).exists());
        var changed = new ArrayList<Read<?>>(Pending.MANIFESTS);
        changed.addAll(KubeadmRenewed.CHANGED);
        changed.addAll(AddonScripts.CHANGED); // older releases write them anew

        var ops = new ArrayList<Op>();
        if (first && !kubeadmHasStarted(seen)) {
            ops.addAll(flagChecks(cluster));
            ops.addAll(gateChecks(fleet));
        }
        // After an interruption the member may be down, and has its snapshot.
        if (bringsEtcd36(cluster, has) && !kubeadmHasStarted(seen)) {
            ops.add(RaftSnapshot.afterChanges(EtcdMember.of(seen.host(), fleet)));
        }
        var work = new ArrayList<>(List.of(AddonsUpgraded.DUE.begin()));
        if (first
                && AdmissionPlugins.enabled(cluster.kubeadm().extraArgs(Kubeadm.Component.APISERVER))
                        .filter(plugins -> !plugins.isEmpty())
                        .isPresent()) {
            work.add(AddonScripts.editing("keep-node-restriction"));
        }
        work.addAll(StaticPods.withInstanceConfig(seen, cluster));
        work.addAll(StaticPods.upgrade(seen.host(), cluster, first, ApiLists.disturbedAnd(changed)));
        if (first) {
            work.addAll(SharedResolver.afterUpload(seen, cluster));
        }
        work.addAll(renewals(seen, fleet, first && bringsValidity(cluster, has)));
        work.addAll(new MountedKubeconfigs(seen, fleet).reread(false)); // kubeadm has renewed them
        ops.addAll(Components.inTurn(Pending.UPGRADE, work, seen, fleet));
        return Decision.change(reason.get(), ops);
    }

    /** Whether kubeadm's upgrade has started here. New settings also write the first of these notes. */
    public static boolean kubeadmHasStarted(Seen seen) {
        return seen.get(Pending.UPGRADE.read()).exists()
                && seen.get(AddonsUpgraded.DUE.read()).exists();
    }

    /**
     * Renews what kubeadm's upgrade leaves to expire first. It skips the certificates of an etcd whose manifest stays the same.
     *
     * @param byDefault whether it has issued all for a year, because kubeadm-config could not say anything else yet
     */
    private static List<Op> renewals(Seen seen, Fleet fleet, boolean byDefault) {
        var cluster = fleet.cluster();
        var pods = new StaticPods(cluster);
        var changed = new ArrayList<>(KubeadmRenewed.CHANGED);
        StackedEtcd.certificates(cluster).forEach(changed::add);
        if (byDefault) {
            var superAdmin = new MountedKubeconfigs(seen, fleet).keepsSuperAdmin();
            return List.of(
                    AddonScripts.editing("store-validity", KubeadmValidity.of(cluster)),
                    pods.renew(seen.host(), Release.of(cluster), false, superAdmin)
                            .detached(Duration.ofMinutes(25), ApiLists.disturbedAnd(changed)));
        }
        return cluster.etcd().isStacked()
                ? List.of(pods.renewing(HostScript.of("renew-etcd"), seen.host(), Release.of(cluster))
                        .attached(Duration.ofMinutes(5), ApiLists.disturbedAnd(changed)))
                : List.of();
    }

    /** Whether this is the first upgrade after which kubeadm-config can have the validity of certificates. */
    private static boolean bringsValidity(Cluster cluster, Optional<String> running) {
        var release = Release.of(cluster);
        return release.setsValidity()
                && !cluster.pki().leafValidity().equals(LeafRequest.YEAR)
                && !running.map(version -> new Release(Version.parse(version)))
                        .orElse(release.previous()) // an interrupted upgrade has replaced all manifests
                        .setsValidity();
    }

    private static boolean bringsEtcd36(Cluster cluster, Optional<String> running) {
        return cluster.etcd().isStacked()
                && Release.of(cluster).stackedEtcd().equals("3.6")
                && running.map(version -> new Release(Version.parse(version)).stackedEtcd())
                        .orElse("3.5") // new settings have replaced all manifests that showed the version
                        .equals("3.5");
    }

    private static Optional<Decision> refusal(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (!ControlPlane.allAnswer(fleet)) {
            return Optional.of(ControlPlane.needsAll(fleet, "an upgrade"));
        }
        if (StaticPods.newKubelet(seen, fleet).isEmpty()) {
            var programs = KubernetesPresent.version(seen.get(KubernetesPresent.KUBELET));
            if (!programs.equals(cluster.kubernetes().toString())) {
                return Optional.of(Decision.refused(
                        "programs",
                        "the binaries are for Kubernetes " + programs + ", not " + cluster.kubernetes(),
                        "provide binaries and images of the new version"));
            }
        }
        return Optional.empty();
    }

    /** Only the new programs know all flags and feature gates that they no longer have. */
    private static List<Op> flagChecks(Cluster cluster) {
        var ops = new ArrayList<Op>();
        PROGRAMS.forEach((program, component) -> {
            var flags = new TreeMap<>(cluster.kubeadm().extraArgs(component));
            if (!flags.isEmpty()) {
                ops.add(flagCheck(program, flags, cluster));
            }
        });
        return ops;
    }

    public static Op flagCheck(String program, Map<String, String> flags, Cluster cluster) {
        return question(program, flags, cluster).attached(Duration.ofMinutes(10), Map.of());
    }

    private static HostScript question(String program, Map<String, String> flags, Cluster cluster) {
        return HostScript.of("check-flags", cluster.runtime().toString(), program, "v" + cluster.kubernetes())
                .with(FlagValues.arguments(OwnUrls.common(flags)));
    }

    /** The gates of kubelets and kube-proxy, from the definition and from the nodes' files. */
    private static List<Op> gateChecks(Fleet fleet) {
        var cluster = fleet.cluster();
        var ofNodes = fleet.answering(Where.nodes(cluster)).stream()
                .flatMap(node -> new NodeFiles(fleet.seen(node)).kubeletGates().stream())
                .map(gates -> Map.entry("kubelet", gates));
        return Stream.concat(FeatureGates.ofNodes(cluster).entrySet().stream(), ofNodes)
                .distinct()
                .<Op>map(gates -> question("kube-scheduler", Map.of(FeatureGates.FLAG, gates.getValue()), cluster)
                        .using("gates_of=" + gates.getKey() + "\n")
                        .attached(Duration.ofMinutes(10), Map.of()))
                .toList();
    }
}
