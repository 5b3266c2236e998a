package io.kha.internal.recipe.certificates;

import io.kha.Cluster;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Expiry;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.components.StaticPods;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Renews kubeadm's certificates on masters whose apiserver or stacked etcd cannot serve because they have expired. Unlike {@link
 * KubeadmRenewed}, this needs no kubelet and no API, and works on all such masters at once: they serve nobody, and need each other.
 */
public final class KubeadmExpired extends NamedStep implements MaintenanceStep {
    private static final Unfinished UNFINISHED = new Unfinished("expired-control-plane");
    private static final Read.Certificates APISERVER = new Read.Certificates(PkiFiles.FOLDER + "apiserver.crt");
    private static final Read.Certificates ADMIN = new Read.Certificates(Roles.ADMIN.path());

    public KubeadmExpired() {
        super(StepId.KUBEADM_EXPIRED, "the control plane's certificates have not expired");
    }

    private static Stream<Read.Certificates> needed(Cluster cluster) {
        return Stream.concat(Stream.of(APISERVER), StackedEtcd.certificates(cluster));
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<>(Roles.reads());
        needed(scope.cluster()).forEach(reads::add);
        reads.addAll(List.of(ADMIN, NodeBack.AWAITED.read(), UNFINISHED.read(), KubeletExpired.CURRENT));
        reads.addAll(KubeletExpired.READS);
        reads.addAll(Pending.MANIFESTS);
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        // apiserver.crt may be valid, but the wait after a repair of files or of the kubelet uses admin.conf.
        var end = Expiry.passed(needed(cluster), seen, fleet).or(() -> Expiry.passed(Stream.of(ADMIN), seen, fleet)
                .filter(any -> seen.get(NodeBack.AWAITED.read()).exists()
                        || KubeletExpired.fault(seen, fleet).isPresent()));
        var reason = UNFINISHED.or(seen, end.map(Expiry::reason));
        if (reason.isEmpty() || !Roles.isMaster(seen)) {
            return Decision.satisfied();
        }
        var changed = new ArrayList<>(KubeadmRenewed.CHANGED);
        StackedEtcd.certificates(cluster).forEach(changed::add);
        var renew = new StaticPods(cluster)
                .renew(seen.host(), KubeadmRenewed.running(seen, fleet), true)
                .detached(Duration.ofMinutes(15), ApiLists.disturbedAnd(changed));
        return Decision.change(reason.get(), UNFINISHED.around(List.of(NodeBack.AWAITED.begin(), renew)));
    }
}
