package io.kha.internal.recipe.settings;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.logs.Awaiting;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.components.StaticPods;
import io.kha.internal.recipe.etcd.EtcdJoined;
import io.kha.internal.recipe.etcd.FullEtcd;
import io.kha.internal.recipe.etcdmember.EtcdHealth;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.QuorumWait;
import io.kha.internal.recipe.etcdmember.StackedFlags;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.releases.Release;
import io.kha.internal.render.Patches;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Restarts kubeadm's etcd with the definition's flags and patches, one member at a time. It needs no API, which a full etcd has made useless. */
public final class StackedFlagsSet extends FixedReadsStep implements MaintenanceStep, Disruptive {
    private static final Pattern IMAGE = Pattern.compile("image: \\S*etcd:v?(\\d+\\.\\d+)");
    private static final Unfinished UNFINISHED = new Unfinished("etcd-flags");
    private static final Unfinished PATCHES = new Unfinished("etcd-patches");

    public StackedFlagsSet() {
        super(
                StepId.STACKED_FLAGS,
                "the etcd member has its flags",
                Lists.with(StackedFlags.READS, new Read.Unit(Names.KUBELET), UNFINISHED.read(), PATCHES.read()));
    }

    @Override
    public Set<Outage> outages(Host host, Cluster cluster, List<Op> ops) {
        return Set.of(Outage.ETCD_RESTART);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (!FullEtcd.hasStaticPod(seen)) {
            return Decision.satisfied();
        }
        var changes = StackedFlags.changes(seen, fleet);
        var manifest = seen.text(Apiservers.manifest("etcd").path());
        var patched = Patches.differ(manifest, cluster, "etcd")
                || seen.get(PATCHES.read()).exists();
        if (patched && Pending.upgrade(fleet)) {
            return Decision.refused(
                    "kubernetes",
                    "the definition changes the Kubernetes version and etcd's patches at the same time",
                    "apply the patches and the version one after the other");
        }
        var release = Release.of(cluster);
        if (patched && IMAGE.matcher(manifest).results().anyMatch(tag -> !release.mayStack(tag.group(1)))) {
            return Decision.refused(
                    "kubeadm.patches",
                    "kubeadm would write the manifest with etcd " + release.stackedEtcd()
                            + ", but the member has another minor version",
                    "keep the patches of etcd as they were");
        }
        var reason = UNFINISHED.or(
                seen,
                Optional.of("the member runs with other flags: " + String.join(", ", changes.keySet()))
                        .filter(_ -> !changes.isEmpty())
                        .or(() -> Optional.of("the member runs with other patches")
                                .filter(_ -> patched)));
        if (reason.isEmpty()) {
            return Decision.satisfied();
        }
        if (!FullEtcd.isQuota(cluster.etcd().extraArgs().getOrDefault(FullEtcd.QUOTA, "0"))) {
            return Decision.refused(
                    "etcd",
                    "the flag " + FullEtcd.QUOTA + " is not a number",
                    "give the quota in bytes, such as 4294967296");
        }
        var list = EtcdJoined.membership(fleet.answering(cluster.masters()), fleet.advisory());
        var healthy = EtcdHealth.awaitVoters(EtcdMember.of(seen.host(), fleet), list);
        var script = patched
                ? SettingsStep.script("etcd-patches", seen, cluster)
                : StaticPods.withFlags(
                        HostScript.of("etcd-flags").restarting(seen.host(), cluster), seen, "etcd", changes);
        var restart = QuorumWait.in(script, seen.host(), cluster)
                .awaiting(Awaiting.NODE.and(Awaiting.ETCD))
                .detached(Duration.ofMinutes(15), ApiLists.LEASES);
        var work = List.<Op>of(restart, healthy);
        var ops = Lists.concat(
                List.of(healthy),
                StackedFlags.note(seen, fleet),
                patched
                        ? PATCHES.around(
                                seen,
                                Lists.concat(
                                        work,
                                        NeededOps.removed(
                                                seen, UNFINISHED.read().path())))
                        : UNFINISHED.around(work));
        return (changes.containsKey(FullEtcd.QUOTA) ? FullEtcd.quotaRefusal(seen, fleet) : Optional.<Decision>empty())
                .orElse(Decision.change(reason.get(), ops));
    }
}
