package io.kha.k8s.internal.cluster;

import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Fleet;
import io.kha.k8s.internal.json.Pods;
import io.kha.step.Seen;
import java.util.List;

/** {@code control-plane/pods}: apiserver, controller-manager and scheduler run on every master. */
final class ControlPlanePods extends ApiCheck {
    private static final List<String> COMPONENTS =
            List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler");

    ControlPlanePods() {
        super("control-plane/pods", cluster -> cluster.binaries().isEmpty(), Pods.PATH, NodesReady.NODES);
    }

    @Override
    void find(Seen api, Fleet fleet, Findings findings) {
        var cluster = fleet.cluster();
        var pods = Pods.of(api);
        for (var master : NodesAsDefined.withPods(api, fleet).stream()
                .filter(cluster.masters()::contains)
                .toList()) {
            for (var component : COMPONENTS) {
                var name = component + "-" + master.name();
                var pod = pods.named(name);
                if (pod.isEmpty()) {
                    findings.error(
                            master.name(),
                            "no pod " + name,
                            "check that /etc/kubernetes/manifests/" + component
                                    + ".yaml exists, and read the kubelet's log");
                } else if (!Pods.ready(pod.get())) {
                    findings.error(
                            master.name(),
                            "pod " + name + " is not ready: " + Pods.trouble(pod.get()),
                            Remedies.of("run ", Remedies.inspect(List.of(), "kubectl -n kube-system logs " + name)));
                }
            }
        }
    }
}
