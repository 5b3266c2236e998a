package io.kha.internal.recipe.certificates;

import io.kha.Cluster;
import io.kha.internal.adoption.Neighbours;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Expiry;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.components.StaticPods;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.recipe.state.MountedKubeconfigs;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.render.PkiFiles;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Renews kubeadm's certificates on masters whose apiserver or stacked etcd cannot serve because they have expired. Unlike {@link
 * KubeadmRenewed}, this needs no kubelet and no API, and works on all such masters at once: they serve nobody, and need each other.
 */
public final class KubeadmExpired extends NamedStep implements MaintenanceStep {
    private static final Unfinished UNFINISHED = new Unfinished("expired-control-plane");
    private static final Read.Certificates APISERVER = new Read.Certificates(PkiFiles.FOLDER + "apiserver.crt");
    private static final Read.Certificates MANAGER = new Read.Certificates("/etc/kubernetes/controller-manager.conf");
    static final Read.Certificates ADMIN = new Read.Certificates(Roles.ADMIN.path());

    public KubeadmExpired() {
        super(StepId.KUBEADM_EXPIRED, "the control plane's certificates have not expired");
    }

    private static Stream<Read.Certificates> needed(Cluster cluster) {
        return Stream.concat(Stream.of(APISERVER), StackedEtcd.certificates(cluster));
    }

    /** Keeps the renewal due if new certificates at these paths would hide that the control plane has expired. */
    public static List<Op> beforeWriting(Set<String> paths, Seen seen, Fleet fleet) {
        var all = Stream.concat(needed(fleet.cluster()), Stream.of(MANAGER));
        return needed(fleet.cluster()).anyMatch(it -> paths.contains(it.path()))
                        && Expiry.passed(all, seen, fleet).isPresent()
                ? List.of(UNFINISHED.begin())
                : List.of();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<>(Roles.reads());
        needed(scope.cluster()).forEach(reads::add);
        reads.addAll(List.of(ADMIN, RotationNote.READ, UNFINISHED.read()));
        reads.addAll(List.of(KubeadmRenewed.SUPER_ADMIN, MountedKubeconfigs.ADOPTED, Neighbours.READ));
        reads.addAll(Pending.MANIFESTS);
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var reason =
                UNFINISHED.or(seen, Expiry.passed(needed(cluster), seen, fleet).map(Expiry::reason));
        var admin = Expiry.passed(Stream.of(ADMIN), seen, fleet);
        if ((reason.isEmpty() && admin.isEmpty()) || !Roles.isMaster(seen)) {
            return Decision.satisfied();
        }
        var ops = RotationNote.beforeSigning(seen, cluster);
        var reread = new MountedKubeconfigs(seen, fleet).reread(true);
        if (reason.isEmpty()) {
            return Decision.change(
                    Expiry.reason(admin.orElseThrow()), Lists.concat(ops, List.of(renewAdmin(seen, fleet)), reread));
        }
        var changed = new ArrayList<>(KubeadmRenewed.CHANGED);
        StackedEtcd.certificates(cluster).forEach(changed::add);
        var renew = new StaticPods(cluster)
                .renew(
                        seen.host(),
                        KubeadmRenewed.running(seen, fleet),
                        true,
                        KubeadmRenewed.keepsSuperAdmin(seen, fleet))
                .detached(Duration.ofMinutes(15), ApiLists.disturbedAnd(changed));
        return Decision.change(
                reason.get(), UNFINISHED.around(Lists.concat(ops, List.of(NodeBack.AWAITED.begin(), renew), reread)));
    }

    /** Later steps reach the API with admin.conf. No component of Kubernetes reads it. */
    private static Op renewAdmin(Seen seen, Fleet fleet) {
        return new StaticPods(fleet.cluster())
                .renewing(HostScript.of("renew-admin"), seen.host(), KubeadmRenewed.running(seen, fleet))
                .attached(
                        Duration.ofMinutes(5),
                        Map.of(ADMIN, Op.Unsettled.UNSETTLED, Roles.ADMIN, Op.Unsettled.UNSETTLED));
    }
}
