package io.kha.internal.recipe.hardening;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.adoption.StaticPod;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.base.Settled;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.components.Components;
import io.kha.internal.recipe.etcdmember.EtcdHealth;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.QuorumWait;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.render.EtcdUser;
import io.kha.internal.render.Patches;
import io.kha.internal.shell.Words;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Restarts kubeadm's etcd as the user that the definition wants, one member at a time. kubeadm writes a manifest for root at each join and
 * upgrade. Root can use the data whoever owns it, so this step can come after them.
 */
public final class StackedUserSet extends FixedReadsStep implements MaintenanceStep, Disruptive {
    private static final Unfinished UNFINISHED = new Unfinished("etcd-user");

    public StackedUserSet() {
        super(
                StepId.HARDENING_STACKED,
                "the etcd member runs as the configured user",
                Lists.with(Roles.reads(), StackedEtcd.MANIFEST, Apiservers.MANIFEST, UNFINISHED.read()));
    }

    @Override
    public Set<Outage> outages(Host host, Cluster cluster, List<Op> ops) {
        return Set.of(Outage.ETCD_RESTART, Outage.APISERVER_RESTART);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var wanted = EtcdUser.isWanted(cluster);
        var interrupted = seen.get(UNFINISHED.read()).exists();
        var has = EtcdUser.isIn(seen.text(StackedEtcd.MANIFEST.path()));
        // An upgrade or other patches in the same plan have kubeadm write the manifest anew.
        var anew = Settled.get(seen, Apiservers.MANIFEST).isEmpty()
                || Patches.differ(seen.text(StackedEtcd.MANIFEST.path()), cluster, "etcd");
        var right = has == wanted && !(wanted && anew);
        if ((right && !interrupted) || !Roles.isMaster(seen)) {
            return Decision.satisfied();
        }
        if (!has && StaticPod.of(seen, "etcd").spec().findValue("runAsUser") != null && wanted) {
            return Decision.refused(
                    seen.host().name(),
                    "etcd's manifest has a runAsUser that kha did not set",
                    "remove runAsUser, runAsGroup and supplementalGroups from " + StackedEtcd.MANIFEST.path()
                            + ", one master at a time");
        }
        if (!ControlPlane.allAnswer(fleet)) {
            return ControlPlane.needsAll(fleet, "a restart of etcd as another user");
        }
        var healthy = EtcdHealth.awaitListed(EtcdMember.of(seen.host(), fleet));
        var user = wanted ? EtcdUser.NAME : "root";
        var restart = QuorumWait.in(HostScript.of("etcd-user", user, EtcdUser.MARK), seen.host(), cluster)
                .restarting(seen.host(), cluster)
                .using(EtcdUser.handover(cluster).stream()
                        .map(Words::quote)
                        .collect(Collectors.joining(" && ", "hand_over() { ", "; }\n")))
                .detached(Duration.ofMinutes(10), ApiLists.LEASES);
        // With its new manifest the member restarts anyway, and may be down until the script has given it its files.
        var first = right ? List.<Op>of() : List.<Op>of(healthy);
        return Decision.change(
                UNFINISHED
                        .or(
                                seen,
                                Optional.of("the member does not run as " + user)
                                        .filter(_ -> !right))
                        .orElseThrow(),
                Lists.concat(first, Components.inTurn(UNFINISHED, List.of(restart, healthy), seen, fleet)));
    }
}
