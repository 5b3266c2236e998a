package io.kha.k8s.internal.cluster;

import io.kha.internal.nodes.RunningPods;
import io.kha.internal.objects.Doc;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.k8s.internal.client.Wait;
import io.kha.k8s.internal.json.Pods;
import io.kha.step.Decision;
import io.kha.step.Seen;
import java.util.ArrayList;
import java.util.List;

/**
 * {@code control-plane/ready}: waits until the control plane's pods of all masters that answer are Ready. After a restart the API shows
 * the former pod as Ready until the kubelet has reported, so the masters are asked which pods they run.
 */
final class ControlPlaneReady extends AwaitReady {
    private static final List<String> PROGRAMS = List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler");

    ControlPlaneReady() {
        super(StepId.CONTROL_PLANE_READY, "the control plane is ready", Pods.PATH);
    }

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        var former = former(Pods.of(seen), fleet);
        if (former.isEmpty()) {
            return super.decideOnAnswers(seen, fleet);
        }
        var uids = former.stream().map(pod -> pod.text("metadata", "uid")).toList();
        return Decision.change(
                "the API still shows the pods from before a restart: "
                        + String.join(", ", former.stream().map(Doc::name).toList()),
                Wait.gone("the kubelets have reported the control plane's new pods", Pods.PATH, uids),
                await(fleet));
    }

    private static List<Doc> former(Pods pods, Fleet fleet) {
        var former = new ArrayList<Doc>();
        for (var master : fleet.answering(fleet.cluster().masters())) {
            for (var program : PROGRAMS) {
                pods.named(program + "-" + master.name())
                        .filter(pod -> RunningPods.isFormer(
                                fleet.seen(master), program, pod.text("metadata", "annotations", RunningPods.HASH)))
                        .ifPresent(former::add);
            }
        }
        return former;
    }

    @Override
    List<String> names(Fleet fleet) {
        return fleet.answering(fleet.cluster().masters()).stream()
                .flatMap(master -> PROGRAMS.stream().map(program -> program + "-" + master.name()))
                .toList();
    }

    @Override
    String objects(int count) {
        return "the control plane's " + count + " pods";
    }
}
