package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Version;
import io.kha.Wording;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.certificates.KubeadmRenewed;
import io.kha.internal.recipe.certificates.NodeBack;
import io.kha.internal.recipe.components.ServingCertificate;
import io.kha.internal.recipe.components.UnitsRestarted;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.recipe.node.VersionsCheck;
import io.kha.internal.recipe.pki.EncryptionFile;
import io.kha.internal.recipe.renewal.RenewalRead;
import io.kha.internal.recipe.restore.RestoreFinished;
import io.kha.internal.recipe.restore.RestoreProgress;
import io.kha.internal.recipe.rotation.StaleMasters;
import io.kha.internal.recipe.settings.EncryptionStage;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.recipe.upgrade.AddonsUpgraded;
import io.kha.internal.recipe.upgrade.DrainingStep;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StatusPart;
import io.kha.internal.step.StatusValues;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the work that has begun and not ended. Between two hosts no marker exists, so versions and the history are asked too. */
final class UnfinishedPart implements StatusPart {
    private record Marked(String kind, String what, List<Unfinished> markers) {}

    private record Found(StatusValues status, Wording wording) {
        void add(String kind, List<String> hosts, String what, Remedies remedies) {
            status.unfinished(kind, hosts, what, remedies.text(wording), remedies.fixes(wording));
        }
    }

    private static final Marked UPGRADE =
            new Marked("upgrade", "is not rolled out to all nodes yet", List.of(Pending.UPGRADE, AddonsUpgraded.DUE));
    private static final Marked RENEWAL = new Marked(
            "renewal",
            "components may still use their earlier certificates",
            List.of(KubeadmRenewed.UNFINISHED, NodeBack.AWAITED, ServingCertificate.UNREAD, RenewalRead.UNITS));
    private static final List<Marked> ALL = List.of(
            RENEWAL,
            UPGRADE,
            new Marked(
                    "drain",
                    "the node was drained, and may still be cordoned",
                    Drains.ALL.stream().flatMap(DrainingStep::markers).toList()),
            new Marked(
                    "settings",
                    "changed settings are not in effect yet",
                    Stream.concat(
                                    Stream.of(SettingGroup.values()).map(Unfinished::of),
                                    Stream.of(UnitProgram.values()).map(UnitsRestarted::marker))
                            .toList()),
            new Marked(
                    "encryption",
                    "some Secrets may be unencrypted, or encrypted with an earlier key",
                    List.of(EncryptionFile.REWRITE, EncryptionStage.KEYS.restart())));

    @Override
    public Collection<Host> hosts(Cluster cluster) {
        return cluster.hosts();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<>(Lists.concat(Roles.reads(), RestoreProgress.READS));
        reads.addAll(List.of(VersionsCheck.kubeletRead(scope.cluster()), KubeletSkew.ADOPTED));
        reads.addAll(markers());
        return scope.cluster().masters().contains(scope.host())
                ? Lists.concat(reads, Pending.versionReads(), History.READS, StaleMasters.READS)
                : reads;
    }

    @Override
    public void add(Seen seen, Fleet fleet, StatusValues status) {
        var cluster = fleet.cluster();
        if (!cluster.hosts().stream().filter(fleet::answers).findFirst().equals(Optional.of(seen.host()))) {
            return; // the first adds for all
        }
        var found = new Found(status, cluster.wording());
        var restore = RestoreFinished.problem(fleet);
        restore.ifPresent(it -> found.add("restore", List.of(), it.what(), Remedies.of(it)));
        if (restore.isPresent()) {
            return; // any other command would be refused
        }
        var stale = StaleMasters.names(fleet);
        if (!stale.isEmpty()) {
            found.add("removal", stale, StaleMasters.WHAT, StaleMasters.remedy(stale));
            return; // its markers and its version are out of date too
        }
        RotationNote.of(fleet)
                .ifPresent(note -> found.add("rotation", List.of(), note.state(fleet), note.remedy(cluster)));
        var versions = VersionsCheck.running(fleet);
        for (var work : ALL) {
            var hosts = fleet.answering(cluster.hosts()).stream()
                    .filter(host -> work.markers.stream()
                                    .anyMatch(marker ->
                                            fleet.seen(host).get(marker.read()).exists())
                            || (work.equals(UPGRADE) && isBehind(fleet.seen(host), versions, cluster)))
                    .map(Host::name)
                    .toList();
            if (!hosts.isEmpty()) {
                var remedy = work.equals(RENEWAL) ? Remedy.RENEW.run() : VersionsCheck.remedy(fleet);
                var what = work.equals(UPGRADE) ? target(versions, cluster) + " " + work.what : work.what;
                found.add(work.kind, hosts, what, remedy);
            }
        }
        History.of(fleet)
                .newest()
                .filter(last -> !last.ended())
                .ifPresent(last -> found.add(
                        "apply", List.of(), Highlights.named(last) + " has not finished", VersionsCheck.remedy(fleet)));
    }

    /** The markers of work that has begun on a host. */
    static List<Read.File> markers() {
        return ALL.stream()
                .flatMap(work -> work.markers.stream())
                .map(Unfinished::read)
                .toList();
    }

    /** The definition may have been reverted, and no control plane may have the new version yet. */
    private static String target(Map<Host, Version> controlPlanes, Cluster cluster) {
        return "Kubernetes " + Collections.max(Lists.with(List.copyOf(controlPlanes.values()), cluster.kubernetes()));
    }

    private static boolean isBehind(Seen seen, Map<Host, Version> controlPlanes, Cluster cluster) {
        return !cluster.holdsVersion(seen.host())
                && Pending.isUpgradable(cluster)
                && !KubeletSkew.isKept(seen, cluster)
                && VersionsCheck.kubelet(seen, cluster)
                        .filter(own -> controlPlanes.values().stream().anyMatch(other -> !other.equals(own)))
                        .isPresent();
    }
}
