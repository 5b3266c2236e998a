package io.kha.k8s.internal.cluster;

import io.kha.internal.objects.Doc;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.k8s.internal.objects.ObjectOps;
import io.kha.step.Decision;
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
    private static final String DAEMON_SETS = "/apis/apps/v1/namespaces/kube-system/daemonsets";

    KubeProxyAbsent() {
        super(StepId.KUBE_PROXY_ABSENT, "kube-proxy is absent, as defined");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.with(PATHS, DAEMON_SETS).stream()
                .<Read<?>>map(Read.Api::new)
                .toList();
    }

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        return Decision.of(
                "the definition has no kube-proxy",
                PATHS.stream()
                        .filter(path -> Doc.object(seen, path).isPresent())
                        .filter(path -> path.equals(KubeProxyEndpoint.DAEMON_SET) || !othersMountConfigMap(seen))
                        .map(KubeProxyAbsent::delete)
                        .toList());
    }

    /** kube-router replaces kube-proxy, but takes its kubeconfig from that ConfigMap. */
    private static boolean othersMountConfigMap(Seen api) {
        return Doc.list(api, DAEMON_SETS).stream()
                .filter(daemonSet -> !daemonSet.name().equals("kube-proxy"))
                .flatMap(daemonSet -> daemonSet.at("spec", "template", "spec", "volumes").items().stream())
                .anyMatch(volume -> volume.text("configMap", "name").equals("kube-proxy"));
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
