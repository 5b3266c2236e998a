package io.kha.internal.recipe.settings;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.Loss;
import io.kha.internal.adoption.StaticPod;
import io.kha.internal.logs.Awaiting;
import io.kha.internal.model.KubeletServing;
import io.kha.internal.recipe.base.AddonScripts;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.components.Components;
import io.kha.internal.recipe.components.ServingCertificate;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.recipe.pki.EncryptionFile;
import io.kha.internal.recipe.pki.OwnEncryption;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.DefinedFiles;
import io.kha.internal.recipe.state.FilesInTurn;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.upgrade.ControlPlaneUpgraded;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.AuditLog;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.HostFileReaders;
import io.kha.internal.render.KubeadmDocuments;
import io.kha.internal.render.Patches;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Has kubeadm write the manifests of changed programs and the apiserver's certificate, one master at a time. */
public final class ControlPlaneSet extends SettingsStep implements Disruptive, Destructive {
    public ControlPlaneSet() {
        super(
                StepId.SETTINGS_CONTROL_PLANE,
                "the control plane has its settings",
                SettingGroup.APISERVER,
                SettingGroup.CONTROLLER_MANAGER,
                SettingGroup.SCHEDULER,
                SettingGroup.CERTIFICATE_NAMES);
    }

    @Override
    public Set<Outage> outages(Host host, Cluster cluster, List<Op> ops) {
        var restarted = ops.stream()
                .anyMatch(op -> op instanceof Op.Exec exec
                        && exec.run() != null
                        && exec.argv().contains("kube-apiserver"));
        return restarted ? Set.of(Outage.APISERVER_RESTART) : Set.of();
    }

    @Override
    public List<Loss> losses(Seen seen, Fleet fleet) {
        return OwnEncryption.losses(id(), seen, fleet.cluster());
    }

    private static boolean beginsToCheck(Seen seen, Fleet fleet) {
        return KubeletServing.isOn(fleet.cluster()) && ServingCertificate.isUnchecked(seen.host(), fleet);
    }

    /** Asks the manifest, because no note may tell of the flag, and {@link KubeletSet} is about to take the certificates away. */
    private static boolean ceasesToCheck(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        return ServingCertificate.isDropped(seen, cluster)
                && ServingCertificate.isChecked(seen.host(), fleet)
                && !cluster.kubeadm().extraArgs(Kubeadm.Component.APISERVER).containsKey(KubeletServing.FLAG);
    }

    /** kubeadm joins no master while kubeadm-config has no endpoint, even if this master's own address is to be it. */
    private static boolean blocksJoins(Seen seen, Fleet fleet) {
        var now = fleet.advisory();
        return now.cluster().endpoint().address().equals(seen.host().address())
                && Apiservers.existing(now).equals(List.of(seen.host()))
                && now.cluster().masters().size() > 1
                && now.answers(Fleet.API)
                && Known.asked(() -> !ApiLists.clusterConfiguration(now).contains("controlPlaneEndpoint"))
                        .orElse(false);
    }

    /** Whether an upgrade has yet to reach this master. kubeadm writes its manifests with the new version, which the apiserver must get first. */
    private static boolean isBehind(Seen seen, Fleet fleet) {
        return !Pending.upgradableMasters(fleet.cluster()).isEmpty()
                && Pending.manifestVersion(fleet.advisory().seen(seen.host()), fleet.cluster())
                        .isPresent();
    }

    private static List<SettingGroup> programs(List<SettingGroup> due, Seen seen, Fleet fleet) {
        return (isBehind(seen, fleet) ? Lists.with(due, SettingGroup.APISERVER) : due)
                .stream()
                        .map(group -> group == SettingGroup.CERTIFICATE_NAMES ? SettingGroup.APISERVER : group)
                        .distinct()
                        .sorted()
                        .toList();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(
                super.reads(scope),
                Pending.MANIFESTS,
                List.of(DefinedFiles.NOTE, ServingCertificate.FILE, FormerAddresses.NOTE),
                FilesInTurn.reads(scope),
                OwnEncryption.reads(scope));
    }

    /** The manifest tells of patches, and of files also where no note does. Earlier steps of a plan keep both, so it is read as it is now. */
    @Override
    Optional<String> unnoted(SettingGroup group, Seen seen, Fleet fleet) {
        if (group == SettingGroup.CERTIFICATE_NAMES) {
            return Optional.of("controlPlaneEndpoint").filter(_ -> blocksJoins(seen, fleet));
        }
        if (group == SettingGroup.APISERVER && (beginsToCheck(seen, fleet) || ceasesToCheck(seen, fleet))) {
            return Optional.of("--" + KubeletServing.FLAG);
        }
        var program = Kubeadm.Component.valueOf(group.name());
        var now = fleet.advisory().seen(seen.host());
        var manifest = now.text(Apiservers.manifest("kube-" + group).path());
        if (Patches.differ(manifest, fleet.cluster(), "kube-" + group)) {
            return Optional.of("patches");
        }
        if (HostFileReaders.paths(fleet.cluster(), seen.host(), program).stream()
                .anyMatch(FilesInTurn.changed(seen.host(), fleet)::containsKey)) {
            return Optional.of("a file that it reads has changed");
        }
        if (manifest.contains(AuditLog.POLICIES)
                && AuditLog.policyPath(fleet.cluster()).stream().noneMatch(manifest::contains)
                && SettingNotes.inForce(group, seen, fleet).isEmpty()) {
            return Optional.of("--audit-policy-file");
        }
        var others = ControlPlaneFiles.folder(fleet.cluster(), program)
                .map(folder -> !manifest.isEmpty() && !manifest.contains(folder))
                .orElseGet(() -> DefinedFiles.noted(now).stream()
                        .anyMatch(
                                path -> path.startsWith(ControlPlaneFiles.seenAt(program)) && manifest.contains(path)));
        return Optional.of("files").filter(_ -> others);
    }

    @Override
    Optional<Decision> refusal(List<SettingGroup> due, Seen seen, Fleet fleet) {
        var port = String.valueOf(fleet.cluster().kubeadm().bindPort());
        if (!fleet.cluster()
                .kubeadm()
                .extraArgs(Kubeadm.Component.APISERVER)
                .getOrDefault("secure-port", port)
                .equals(port)) {
            return Optional.of(Reported.refused(
                    fleet,
                    "kubeadm",
                    "the apiserver's flag secure-port differs from bindPort, which cannot change in a running cluster",
                    Remedies.remove("kubeadm.extraArgs.apiserver.secure-port").as("remove the flag")));
        }
        var kept = KubeadmDocuments.flags(fleet.cluster(), seen.host(), Kubeadm.Component.APISERVER)
                .containsKey(EncryptionConfig.FLAG);
        return kept
                ? OwnEncryption.refusal(seen, fleet)
                : EncryptionFile.inUse(seen, fleet.cluster())
                        .filter(path -> !path.equals(EncryptionConfig.PATH))
                        .map(path -> EncryptionFile.foreign(seen, path));
    }

    @Override
    List<Op> before(List<SettingGroup> due, Seen seen, Fleet fleet) {
        var ops = new ArrayList<Op>();
        var repository = SettingNotes.wanted(fleet).lines(SettingGroup.DNS);
        if (!SettingNotes.inForce(SettingGroup.DNS, seen, fleet)
                .orElse(repository)
                .equals(repository)) {
            ops.add(script("pull-images", seen, fleet.cluster())
                    .with(List.of(fleet.cluster().runtime().toString()))
                    .detached(Duration.ofMinutes(30), Map.of()));
        }
        for (var program : programs(due, seen, fleet)) {
            var flags = fleet.cluster().kubeadm().extraArgs(Kubeadm.Component.valueOf(program.name()));
            if (!flags.isEmpty()
                    && due.contains(program)
                    && ControlPlane.existing(fleet).equals(Optional.of(seen.host()))) {
                ops.add(ControlPlaneUpgraded.flagCheck("kube-" + program, flags, fleet.cluster()));
            }
        }
        if (beginsToCheck(seen, fleet) && ControlPlane.existing(fleet).equals(Optional.of(seen.host()))) {
            ops.addAll(KubeletsKnown.awaitServing(fleet));
        }
        if (programs(due, seen, fleet).contains(SettingGroup.APISERVER)) {
            ops.addAll(Components.awaitOthers(seen, fleet, master -> isDown(master, seen.host(), fleet)));
        }
        return ops;
    }

    /** An apiserver that runs still waits for all others, unless its interrupted turn keeps them from getting their settings. */
    private boolean isDown(Host master, Host inTurn, Fleet fleet) {
        var now = fleet.advisory();
        var group = SettingGroup.APISERVER;
        var mendable = master.equals(inTurn)
                || (now.seen(inTurn).get(Unfinished.of(group).read()).exists()
                        && reason(group, now.seen(master), now, Map.of()).isPresent());
        return mendable && !Known.asked(() -> Apiservers.runs(master, fleet)).orElse(true);
    }

    @Override
    List<Op> work(List<SettingGroup> due, Seen seen, Fleet fleet) {
        var ops = new ArrayList<Op>();
        if (isBehind(seen, fleet)) {
            ops.add(Pending.UPGRADE.begin()); // the manifests may no longer show that kubeadm's upgrade is due
        }
        var former = FormerAddresses.all(seen, fleet);
        var cluster = FormerAddresses.with(fleet.cluster(), former);
        ops.addAll(FormerAddresses.write(seen, former));
        if (due.contains(SettingGroup.CERTIFICATE_NAMES)) {
            // Nodes use the former endpoint until their turn.
            var inUse = EndpointMoved.addressesInUse(fleet).toList();
            ops.add(script("set-names", seen, FormerAddresses.with(cluster, inUse))
                    .attached(Duration.ofMinutes(3), Map.of()));
        }
        var programs = programs(due, seen, fleet).stream()
                .map(program -> "kube-" + program)
                .toList();
        // kubeadm-config has to agree with the manifest of an apiserver that is left alone.
        Predicate<String> running = programs(due, seen, fleet).contains(SettingGroup.APISERVER)
                ? _ -> true
                : StaticPod.of(seen, "kube-apiserver").flags()::containsKey;
        var script = AddonScripts.of(script("set-control-plane", seen, cluster, running));
        Function<List<String>, Op.Exec> call = some -> script.with(some)
                .awaiting(Awaiting.staticPods(some))
                .detached(Duration.ofMinutes(30), ApiLists.REPLACED);
        // A run that stopped between the removals of two markers leaves fewer programs than its plan shows.
        var restart = call.apply(programs)
                .partOf(call.apply(List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler")));
        return Lists.concat(ops, FilesInTurn.around(restart, seen, fleet));
    }
}
