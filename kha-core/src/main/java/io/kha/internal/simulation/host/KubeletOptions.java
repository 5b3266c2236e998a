package io.kha.internal.simulation.host;

import io.kha.internal.nodes.InitializedNodes;
import io.kha.internal.simulation.base.Flags;
import io.kha.testing.SimulatedHost;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** The flags with which a kubelet has started, and what they make of its node. */
public record KubeletOptions(List<String> words) {
    public static final String FILE = "/var/lib/kubelet/kubeadm-flags.env";

    /** The flags in kubeadm's file. */
    public static List<String> stored(SimulatedHost host) {
        return Stream.of(host.text(FILE)
                        .replaceAll("KUBELET_KUBEADM_ARGS=|\"", "")
                        .split("\\s+"))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /** The text of kubeadm's file. */
    public static String file(Stream<String> flags) {
        return flags.collect(Collectors.joining(" ", "KUBELET_KUBEADM_ARGS=\"", "\"\n"));
    }

    public String address(SimulatedHost host) {
        return list("--node-ip")
                .filter(address -> !List.of("0.0.0.0", "::").contains(address))
                .findFirst()
                .orElse(host.address());
    }

    /** The second address of the flag; empty if the host lacks it, because the kubelet checks that. */
    public Optional<String> secondAddress(SimulatedHost host) {
        return list("--node-ip").skip(1).filter(host.addresses()::contains).findFirst();
    }

    /** The folder of further configuration files; empty for none. */
    public String dropIns() {
        return Flags.value(words, "--config-dir");
    }

    /** What kha's {@code kubelet-process} prints. */
    public String described(SimulatedHost host) {
        return list("--config-dir")
                .flatMap(folder -> host.below(folder).stream())
                .filter(path -> path.endsWith(".conf"))
                .map(path -> "\f" + path + "\n" + host.text(path) + "\n")
                .collect(Collectors.joining("", String.join("\t", words) + "\n", ""));
    }

    /** Gives a new node the labels and taints of the flags. */
    public ObjectNode registered(ObjectNode node) {
        list("--node-labels")
                .map(label -> label.split("=", 2))
                .forEach(label -> node.withObject("/metadata/labels").put(label[0], label.length > 1 ? label[1] : ""));
        list("--register-with-taints").map(taint -> taint.split("[=:]", -1)).forEach(taint -> {
            var added = node.withArray("/spec/taints")
                    .addObject()
                    .put("key", taint[0])
                    .put("effect", taint[taint.length - 1]);
            if (taint.length > 2 && !taint[1].isEmpty()) {
                added.put("value", taint[1]);
            }
        });
        list("--provider-id").forEach(id -> node.withObject("/spec").put("providerID", id));
        if (list("--cloud-provider").anyMatch("external"::equals)) {
            node.withArray("/spec/taints")
                    .addObject()
                    .put("key", InitializedNodes.TAINT)
                    .put("value", "true")
                    .put("effect", "NoSchedule");
        }
        return node;
    }

    private Stream<String> list(String flag) {
        return Stream.of(Flags.value(words, flag).split(",")).filter(item -> !item.isEmpty());
    }
}
