package io.kha.internal.recipe.settings;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.internal.logs.Awaiting;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.components.Components;
import io.kha.internal.recipe.components.StaticPods;
import io.kha.internal.recipe.etcd.EtcdServersCheck;
import io.kha.internal.recipe.etcdmember.Etcdctl;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.render.KubeadmDocuments;
import io.kha.internal.render.Kubeconfig;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Tells apiservers of etcd members that have come or are leaving, one master at a time. */
public final class EtcdServersListed extends NamedStep implements MaintenanceStep, Disruptive {
    private static final Unfinished UNFINISHED = new Unfinished("etcd-servers");

    public EtcdServersListed() {
        super(StepId.KUBEADM_ETCD_SERVERS, "the apiserver's list of etcd members is up to date");
    }

    @Override
    public Set<Outage> outages(Host host, Cluster cluster, List<Op> ops) {
        return Set.of(Outage.APISERVER_RESTART);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        List<Read<?>> reads =
                Lists.with(Roles.reads(), Apiservers.MANIFEST, UNFINISHED.read(), new Read.Run(Names.JOIN_RUN));
        return scope.cluster().etcd().existing().isPresent()
                ? Lists.with(reads, ready(scope.host(), scope.cluster()))
                : reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var has = EtcdServersCheck.servers(seen);
        if (has.isEmpty()
                || !Roles.hasControlPlane(seen)
                || cluster.kubeadm().extraArgs(Kubeadm.Component.APISERVER).containsKey("etcd-servers")) {
            return Decision.satisfied();
        }
        var wanted = KubeadmDocuments.etcdEndpoints(cluster);
        var existing = cluster.etcd().existing().isPresent();
        var outdated = !has.containsAll(wanted)
                || (existing
                        ? !wanted.containsAll(has)
                        : cluster.leaving().stream()
                                .anyMatch(host -> has.contains(Etcdctl.url(host.address(), cluster))));
        var reason = UNFINISHED.or(
                seen, outdated ? Optional.of("the apiserver uses " + String.join(",", has)) : Optional.empty());
        if (reason.isEmpty()) {
            return Decision.satisfied();
        }
        var down = existing ? cutOff(wanted, fleet) : List.<Host>of();
        var change = change(String.join(",", wanted), seen, cluster);
        return Decision.change(reason.get(), Components.inTurn(UNFINISHED, change, seen, fleet, down::contains));
    }

    /** The masters whose existing etcd has moved away from all addresses that they know. If one of them is ready, these addresses still work. */
    private static List<Host> cutOff(List<String> wanted, Fleet fleet) {
        var behind = Apiservers.existing(fleet).stream()
                .filter(master -> Collections.disjoint(EtcdServersCheck.servers(fleet.seen(master)), wanted))
                .toList();
        return behind.stream()
                        .anyMatch(master -> fleet.seen(master)
                                .get(ready(master, fleet.cluster()))
                                .ok())
                ? List.of()
                : behind;
    }

    private static Read.Command ready(Host master, Cluster cluster) {
        return new Read.Command(
                Apiservers.get(Kubeconfig.ADMIN, Names.apiserver(master, cluster), "/readyz"),
                Duration.ofSeconds(20),
                true);
    }

    /** Gives a master's apiserver a list of members. {@link EtcdServersStored} then tells kubeadm. */
    public static List<Op> change(String servers, Seen master, Cluster cluster) {
        var script = HostScript.of("etcd-servers", servers)
                .awaiting(Awaiting.API.and(Awaiting.NODE))
                .restarting(master.host(), cluster);
        return List.of(
                EtcdServersStored.DUE.begin(),
                StaticPods.withFlag(script, master, "kube-apiserver", "etcd-servers", servers)
                        .detached(Duration.ofMinutes(15), ApiLists.DISTURBED));
    }
}
