package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.internal.objects.Doc;
import io.kha.internal.releases.SystemAddon;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.DocumentText;
import io.kha.internal.util.Lists;
import io.kha.k8s.internal.objects.ObjectOps;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * {@code kube-proxy/endpoint}: kube-proxy finds the API at the cluster's endpoint, and its pods run with the configuration that is
 * there now. Of what kubeadm made only the server is changed. The pods carry the digest of the configuration they were started with
 * as an annotation, so that whether they must be recycled is read from the cluster. A cluster without kube-proxy is left alone.
 */
final class KubeProxyEndpoint extends ApiStep {
    static final String CONFIG_MAP = "/api/v1/namespaces/kube-system/configmaps/kube-proxy";
    static final String DAEMON_SET = "/apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy";

    static String server(Cluster cluster) {
        return "https://" + cluster.endpoint().hostPort();
    }

    KubeProxyEndpoint() {
        super(StepId.KUBE_PROXY_ENDPOINT, "kube-proxy uses the API endpoint");
    }

    /** settings/addons runs on the masters, and needs the other objects of the add-on. */
    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.<Read<?>>concat(
                List.of(new Read.Api(CONFIG_MAP), new Read.Api(DAEMON_SET)),
                SystemAddon.KUBE_PROXY.reads(scope.cluster()));
    }

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var configMap = Doc.object(seen, CONFIG_MAP);
        var daemonSet = Doc.object(seen, DAEMON_SET);
        if (configMap.isEmpty() || daemonSet.isEmpty()) {
            return Decision.satisfied();
        }
        var config = new KubeProxyConfig(configMap.get());
        var ops = new ArrayList<Op>();
        var reasons = new ArrayList<String>();
        if (!config.isAt(server(cluster))) {
            reasons.add("server is " + String.join(", ", config.servers()));
            config = config.at(server(cluster));
            var kubeconfig = config.data().getOrDefault(KubeProxyConfig.KUBECONFIG, "");
            ops.add(point(cluster, json(Map.of("data", Map.of(KubeProxyConfig.KUBECONFIG, kubeconfig)))));
        }
        if (ops.isEmpty() && KubeProxyConfig.isUntouched(configMap.get(), daemonSet.get())) {
            var note = Map.of("metadata", Map.of("annotations", Map.of(KubeProxyConfig.NOTE, config.digest())));
            return Decision.change(
                    "kube-proxy's configuration is not recorded yet (no pod restarts)", recycle(json(note)));
        }
        if (!ops.isEmpty()
                ? !DaemonSets.startedWith(daemonSet.get()).equals(config.digest())
                : !KubeProxyConfig.isInForce(configMap.get(), daemonSet.get())) {
            reasons.add("the pods run with an older configuration");
            ops.add(recycle(json(DaemonSets.restart(config.digest()))));
        }
        return Decision.of(String.join("; ", reasons), ops);
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        var cluster = fleet.cluster();
        return Decision.change(
                OPEN,
                point(cluster, new Content.Later("kubeadm's kubeconfig.conf with server " + server(cluster))),
                recycle(new Content.Later("the digest of kube-proxy's configuration")));
    }

    private static Op point(Cluster cluster, Content body) {
        return ObjectOps.merge("point kube-proxy at " + server(cluster) + " if needed", CONFIG_MAP, body);
    }

    private static Op recycle(Content body) {
        return ObjectOps.merge("restart kube-proxy's pods if they run with an older configuration", DAEMON_SET, body);
    }

    private static Content json(Object tree) {
        return Content.of(DocumentText.gson(tree));
    }
}
