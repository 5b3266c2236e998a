package io.kha.internal.recipe.certificates;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.adoption.Neighbours;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.Expiry;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.base.Settled;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.components.Components;
import io.kha.internal.recipe.components.StaticPods;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.recipe.etcdmember.StartFault;
import io.kha.internal.recipe.node.NodeFilesWhole;
import io.kha.internal.recipe.pki.CaExpiry;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.DiskFault;
import io.kha.internal.recipe.state.MountedKubeconfigs;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Providers;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.step.Deferred;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Renews kubeadm's certificates before their end, one master at a time, and restarts the programs that use them. */
public final class KubeadmRenewed extends NamedStep implements MaintenanceStep, Disruptive, Unrepaired.Skipping {
    public static final Unfinished UNFINISHED = new Unfinished("renewal");
    private static final List<Read.Certificates> CERTIFICATES = Stream.of(
                    "pki/apiserver.crt",
                    "pki/apiserver-kubelet-client.crt",
                    "pki/front-proxy-client.crt",
                    "admin.conf",
                    "controller-manager.conf",
                    "scheduler.conf")
            .map(name -> new Read.Certificates("/etc/kubernetes/" + name))
            .toList();

    static final Read.Certificates SUPER_ADMIN = new Read.Certificates(Neighbours.SUPER_ADMIN);

    /** The reads that a renewal changes. */
    public static final List<Read<?>> CHANGED = Lists.with(CERTIFICATES, Roles.ADMIN, SUPER_ADMIN);

    /** Before 1.31 kubeadm's certificates last a year, whatever the definition says. A new one must not be due again. */
    private static final Duration EARLIEST = Duration.ofDays(180);

    public static List<Host> masters(Cluster cluster) {
        return Release.of(cluster).isMaintained() && cluster.binaries().isEmpty() ? cluster.masters() : List.of();
    }

    private final Unrepaired unrepaired;

    public KubeadmRenewed() {
        this(Unrepaired.NONE);
    }

    private KubeadmRenewed(Unrepaired unrepaired) {
        super(StepId.KUBEADM_RENEWED, "kubeadm's certificates do not expire soon");
        this.unrepaired = unrepaired;
    }

    @Override
    public Set<Outage> outages(Host host, Cluster cluster, List<Op> ops) {
        return Set.of(Outage.APISERVER_RESTART);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<>(Roles.reads());
        reads.addAll(Lists.with(CERTIFICATES, SUPER_ADMIN, MountedKubeconfigs.ADOPTED, Neighbours.READ));
        reads.addAll(Providers.reads(scope.cluster()));
        StackedEtcd.certificates(scope.cluster()).forEach(reads::add);
        reads.addAll(CaExpiry.reads(scope.cluster()));
        reads.add(UNFINISHED.read());
        reads.addAll(Pending.MANIFESTS);
        if (!unrepaired.equals(Unrepaired.NONE)) {
            reads.add(NodeFilesWhole.FILES);
            reads.addAll(StaleProcesses.reads(scope));
            // For the plan's reviews.
            reads.addAll(Apiservers.states(scope.host(), scope.cluster()));
            reads.addAll(StartFault.nodeReads(scope.cluster()));
        }
        if (scope.cluster().masters().contains(scope.host())) {
            reads.add(DiskFault.read(scope.host(), scope.cluster()));
        }
        return reads;
    }

    @Override
    public Step inRenewal(Unrepaired skipped) {
        return new KubeadmRenewed(skipped);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (!Roles.hasControlPlane(seen) || unrepaired.stops(seen.host(), fleet)) {
            return Decision.satisfied();
        }
        var end = dueEnd(seen, fleet);
        var reason = UNFINISHED
                .or(seen, end.map(time -> "a certificate expires on " + LocalDate.ofInstant(time, ZoneOffset.UTC)))
                .or(() -> unrepaired.equals(Unrepaired.NONE) // only a renewal restarts for a file's time
                        ? Optional.empty()
                        : StaleProcesses.of(fleet.advisory().seen(seen.host())).what());
        return reason.map(it -> renewal(it, seen, fleet)).orElseGet(Decision::satisfied);
    }

    private Decision renewal(String reason, Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        // A restart in turn would wait for the pod of a lost manifest.
        boolean atOnce = !unrepaired.files(seen.host(), fleet).isEmpty();
        Op renew = new StaticPods(cluster)
                .renew(seen.host(), running(seen, fleet), atOnce, keepsSuperAdmin(seen, fleet))
                .detached(Duration.ofMinutes(25), ApiLists.disturbedAnd(CHANGED));
        // Certificates that an earlier step of the plan renews have not expired by then.
        Predicate<Host> expired =
                master -> Settled.unlessPending(() -> Expiry.passed(certificates(cluster), fleet.seen(master), fleet)
                                .isPresent())
                        .orElse(false);
        var work = Lists.concat(List.of(renew), new MountedKubeconfigs(seen, fleet).reread(atOnce));
        var ops = new ArrayList<>(Components.inTurn(UNFINISHED, work, seen, fleet, expired));
        cluster.masters().stream()
                .filter(master -> unrepaired.stops(master, fleet)
                        || DiskFault.isOn(master, fleet)
                        || fleet.postpones(Deferred.on(id(), master)))
                .forEach(master -> ops.remove(Apiservers.awaitReady(master, cluster)));
        return Decision.change(reason, ops);
    }

    /** The release of a master's control plane. Its kubeadm is of that release or the next, which still has the same command. */
    static Release running(Seen master, Fleet fleet) {
        var seen = fleet.advisory().seen(master.host());
        return Known.orEmpty(() -> Pending.manifestVersion(seen, fleet.cluster()))
                .flatMap(KubeletSkew::version)
                .map(Release::new)
                .orElse(Release.of(fleet.cluster()));
    }

    static boolean keepsSuperAdmin(Seen master, Fleet fleet) {
        return new MountedKubeconfigs(master, fleet).keepsSuperAdmin()
                && !fleet.advisory().seen(master.host()).get(SUPER_ADMIN).isEmpty();
    }

    private static Stream<Read.Certificates> certificates(Cluster cluster) {
        return Stream.concat(CERTIFICATES.stream(), StackedEtcd.certificates(cluster));
    }

    private static Optional<Instant> dueEnd(Seen master, Fleet fleet) {
        var cluster = fleet.cluster();
        var due = fleet.now().plus(Collections.min(List.of(cluster.pki().renewBefore(), EARLIEST)));
        // KubeadmExpired renews an expired admin.conf, without a restart.
        var admin =
                Settled.get(master, KubeadmExpired.ADMIN).flatMap(Expiry::of).filter(fleet.now()::isBefore);
        // A certificate that lasts as long as its CA would be due again after each renewal.
        var ending = CaExpiry.of(fleet, life -> life.end().isBefore(due));
        return Stream.concat(certificates(cluster), Stream.of(SUPER_ADMIN).filter(_ -> keepsSuperAdmin(master, fleet)))
                .filter(file -> admin.isPresent() || !file.equals(KubeadmExpired.ADMIN))
                .map(master::get)
                .filter(pem -> ending.filter(it -> it.limits(pem)).isEmpty())
                .flatMap(pem -> Expiry.of(pem).stream())
                .min(Comparator.naturalOrder())
                .filter(due::isAfter);
    }

    /** {@link KubeadmExpired} in the same plan renews all certificates, but an upgrade only those of the pods that it replaces. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        if (unknown.why() != UnknownRead.Why.UNSETTLED) {
            return MaintenanceStep.super.bound(seen, fleet, unknown);
        }
        var now = fleet.advisory().seen(seen.host());
        return Roles.isMaster(now)
                        && dueEnd(now, fleet).filter(fleet.now()::isBefore).isPresent()
                ? renewal("earlier steps may leave a certificate that expires soon", seen, fleet)
                : Decision.satisfied();
    }
}
