package io.kha.internal.recipe.state;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Programs;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Settled;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.releases.Release;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Matches;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Engine;
import io.kha.transport.FileState;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares what a host runs with the definition, for steps that behave differently while an upgrade or a move is pending. */
public final class Pending {

    public static final Unfinished UPGRADE = new Unfinished("control-plane");

    public static final List<Read.File> MANIFESTS = Stream.of(
                    "kube-apiserver", "kube-controller-manager", "kube-scheduler")
            .map(Apiservers::manifest)
            .toList();

    static final Pattern IMAGE_VERSION = Pattern.compile("(?m)^\\s*image: \\S+/kube-[a-z-]+:v(1\\.[\\w.-]+)$");

    static final Pattern UNIT_VERSION = Pattern.compile("(?m)^Description=\\S+ (\\d\\S+)$");

    public static final List<Read.File> DOCUMENTS =
            List.of(Read.text(Names.INIT_DOCUMENT), Read.text(Names.JOIN_DOCUMENT));

    /** The names of the updates that the host has had. Earlier releases know only the last, and compare its whole file. */
    public static final List<Read.File> UPDATES = List.of(Read.text(Notes.EARLIER_UPDATES), Read.text(Notes.UPDATED));

    private Pending() {}

    /** Whether kha upgrades such a cluster: only with programs that kha brings. */
    public static boolean isUpgradable(Cluster cluster) {
        return Release.of(cluster).isMaintained() && !(cluster.programs() instanceof Programs.Present);
    }

    /** The masters that kubeadm can upgrade. */
    public static List<Host> upgradableMasters(Cluster cluster) {
        return Pending.isUpgradable(cluster) && cluster.binaries().isEmpty() ? cluster.masters() : List.of();
    }

    /** The version of a master's control plane, if that is not the definition's. */
    public static Optional<String> manifestVersion(Seen seen, Cluster cluster) {
        return Pending.MANIFESTS.stream()
                .filter(_ -> Roles.isMaster(seen))
                .flatMap(file ->
                        Pending.IMAGE_VERSION.matcher(seen.text(file.path())).results())
                .map(found -> found.group(1))
                .filter(version -> !version.equals(cluster.kubernetes().toString()))
                .findFirst();
    }

    /** The versions in the manifests that a host has. */
    public static Stream<String> imageVersions(Seen seen) {
        return MANIFESTS.stream().flatMap(file -> Matches.of(IMAGE_VERSION, seen.text(file.path())));
    }

    /** The version in a host's unit, if that is not the definition's. */
    public static Optional<String> unitVersion(UnitProgram program, Seen seen, Cluster cluster) {
        if (!program.hosts(cluster).contains(seen.host())) {
            return Optional.empty();
        }
        return Settled.get(seen, Read.text(program.unitPath()))
                .map(FileState::text)
                .flatMap(text -> Pending.UNIT_VERSION.matcher(text).results().findFirst())
                .map(found -> found.group(1))
                .filter(version -> !version.equals(program.version(cluster)));
    }

    /** The version at which a worker's unit is held, if that is not the definition's. */
    public static Optional<String> heldVersion(UnitProgram program, Seen seen, Cluster cluster) {
        return cluster.holdsVersion(seen.host()) && UnitProgram.NODE.contains(program)
                ? unitVersion(program, seen, cluster)
                : Optional.empty();
    }

    /** Whether a host's unit is to get another version. */
    public static boolean unitUpgrade(UnitProgram program, Seen seen, Cluster cluster) {
        return unitVersion(program, seen, cluster).isPresent()
                && heldVersion(program, seen, cluster).isEmpty();
    }

    /** The version that a master of either kind runs, if that is not the definition's. */
    public static Optional<String> runningVersion(Seen seen, Cluster cluster) {
        return cluster.binaries().isPresent()
                ? Pending.unitVersion(UnitProgram.APISERVER, seen, cluster)
                : Pending.manifestVersion(seen, cluster);
    }

    /** The reads for {@link #runningVersion}. */
    public static List<Read<?>> versionReads() {
        return Lists.concat(Roles.reads(), Pending.MANIFESTS, List.of(Read.text(UnitProgram.APISERVER.unitPath())));
    }

    /** Whether a master's control plane has another version than the definition. */
    public static boolean upgrade(Fleet fleet) {
        var masters = fleet.cluster().binaries().isPresent()
                ? fleet.cluster().masters()
                : Pending.upgradableMasters(fleet.cluster());
        return fleet.answering(masters).stream()
                .anyMatch(m ->
                        Pending.runningVersion(fleet.seen(m), fleet.cluster()).isPresent());
    }

    /** Whether an apiserver of kubeadm has the definition's version, so that a minor upgrade cannot be taken back by an edit. */
    public static boolean hasBegun(Fleet fleet) {
        // The only upgraded master may have lost its kubeconfig or the apiserver's manifest.
        return fleet.answering(fleet.cluster().masters()).stream()
                .map(fleet::seen)
                .filter(master -> master.file(Notes.MASTER).exists())
                .flatMap(master -> imageVersions(master).findFirst().stream())
                .anyMatch(fleet.cluster().kubernetes().toString()::equals);
    }

    public static List<Read.File> documents(Seen seen) {
        return Roles.isMaster(seen) ? Pending.DOCUMENTS : Pending.DOCUMENTS.subList(1, 2);
    }

    /** Whether kubeadm's document on a node names Docker, and the definition containerd. */
    public static boolean moveToContainerd(Seen seen, Cluster cluster) {
        return cluster.runtime().engine() == Engine.CONTAINERD
                && cluster.binaries().isEmpty()
                && Roles.isNode(seen)
                && Pending.documents(seen).stream()
                        .anyMatch(file -> seen.text(file.path()).contains("/dockershim.sock"));
    }

    /** The name of the update that the host has not had yet. */
    public static Optional<String> hostUpdate(Seen seen, Cluster cluster) {
        return cluster.maintenance().hostUpdate().filter(name -> updates(seen).noneMatch(name::equals));
    }

    private static Stream<String> updates(Seen seen) {
        return UPDATES.stream().flatMap(file -> seen.text(file.path()).lines()).distinct();
    }

    /** Notes on a host that it has had an update. */
    public static List<Op> hostUpdateDone(Seen seen, Cluster cluster) {
        var ops = new ArrayList<Op>();
        cluster.maintenance().hostUpdate().ifPresent(name -> {
            var earlier = updates(seen).map(each -> each + "\n").collect(Collectors.joining());
            if (!earlier.isEmpty()) {
                ops.addAll(NeededOps.text(seen, Notes.EARLIER_UPDATES, earlier));
            }
            ops.add(NeededOps.written(Notes.UPDATED, "0644", Content.of(name + "\n")));
        });
        return ops;
    }
}
