package io.kha.internal.simulation.kubernetes;

import static io.kha.internal.util.JsonTrees.asText;
import static io.kha.internal.util.JsonTrees.findTexts;

import io.kha.internal.render.Keepalived;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.Processes;
import io.kha.internal.simulation.host.StaticPods;
import io.kha.internal.util.Lists;
import io.kha.testing.SimulatedHost;
import java.util.List;
import java.util.stream.Stream;

/** What kha's {@code neighbours} prints. A static pod runs if its kubelet does, and the kubeconfig that it mounts exists. */
public final class Neighbourhood {
    private Neighbourhood() {}

    public static String of(SimulatedHost host) {
        var out = new StringBuilder();
        for (var name : List.of("kube-vip", "keepalived", "haproxy", "pacemakerd")) {
            var pod = HostParts.of(host).pods.manifest(host, name);
            if (pod != null
                    && host.unit("kubelet.service").isActive()
                    && findTexts(pod, "path").stream()
                            .allMatch(path -> !path.endsWith("admin.conf")
                                    || host.file(path).isFile())) {
                out.append("runs:" + name + "\nin-pod:" + name + "\n");
                Lists.stream(pod.at("/spec/containers/0/env"))
                        .filter(it -> asText(it.path("name")).endsWith("address"))
                        .forEach(it -> out.append(name + ":" + asText(it.path("value")) + "\n"));
            } else if (Processes.runs(host, name)) {
                out.append("runs:" + name + "\n");
            }
            host.below("/etc/" + name)
                    .forEach(path -> print(name, host.text(path).lines(), out));
        }
        print("kha-keepalived", host.text(Keepalived.CONFIG).lines(), out);
        host.below(StaticPods.FOLDER).stream()
                .filter(path -> !path.matches(".*/(\\..*|(etcd|kube-(apiserver|controller-manager|scheduler))\\.yaml)"))
                .forEach(path -> print("pod" + path, host.text(path).lines(), out));
        return out.toString();
    }

    private static void print(String key, Stream<String> lines, StringBuilder out) {
        lines.forEach(line -> out.append(key + ":" + line + "\n"));
    }
}
