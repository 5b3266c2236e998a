package io.kha.k8s.internal.cluster;

import io.kha.k8s.internal.json.Doc;
import io.kha.k8s.internal.objects.ObjectOps;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;

/**
 * {@code kube-proxy/absent}: deletes a kube-proxy that a backup or a kubeadm run by hand has brought back. Its ConfigMap goes too, for which
 * an upgrade before 1.32 would install it again. A definition that takes kube-proxy from a running cluster is refused before this step.
 */
final class KubeProxyAbsent extends ApiStep {
    private static final List<String> PATHS = List.of(KubeProxyEndpoint.DAEMON_SET, KubeProxyEndpoint.CONFIG_MAP);

    KubeProxyAbsent() {
        super("kube-proxy/absent", "the cluster has no kube-proxy");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return PATHS.stream().<Read<?>>map(Read.Api::new).toList();
    }

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        return Decision.of(
                "the definition has no kube-proxy",
                PATHS.stream()
                        .filter(path -> Doc.object(seen, path).isPresent())
                        .map(KubeProxyAbsent::delete)
                        .toList());
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Decision.change(OPEN, PATHS.stream().map(KubeProxyAbsent::delete).toList());
    }

    private static Op delete(String path) {
        var kind = path.equals(KubeProxyEndpoint.DAEMON_SET) ? "DaemonSet" : "ConfigMap";
        return ObjectOps.delete("delete the " + kind + " kube-proxy if there is one", path);
    }
}
