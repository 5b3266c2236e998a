package io.kha.internal.recipe.upgrade;

import io.kha.Host;
import io.kha.NodeSettings;
import io.kha.internal.render.PoolKubelet;
import io.kha.step.Decision;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Refuses the static policies for CPUs and memory with which no kubelet starts. */
public final class StaticPolicies {
    private static final Pattern SOME_CPU = Pattern.compile("\\bcpu\\s*=\\s*[0.]*[1-9]");

    private StaticPolicies() {}

    public static Optional<Decision> refusal(Host host, NodeSettings node) {
        if (node.kubeletArgs().containsKey(PoolKubelet.DROP_INS)) {
            return Optional.empty(); // the user's own files may have what is missing
        }
        var cpu = value(node, "cpu-manager-policy", "cpuManagerPolicy");
        var memory = value(node, "memory-manager-policy", "memoryManagerPolicy");
        if (cpu.equals("Static") || memory.equals("static")) {
            return refused(
                    host,
                    "the kubelet does not know the policy "
                            + (cpu.equals("Static") ? "Static for CPUs" : "static for memory"),
                    "write static for CPUs, and Static for memory");
        }
        if (cpu.equals("static")
                && value(node, "reserved-cpus", "reservedSystemCPUs").isBlank()
                && Stream.of("kube", "system")
                        .noneMatch(part -> SOME_CPU.matcher(value(node, part + "-reserved", part + "Reserved"))
                                .find())) {
            return refused(
                    host,
                    "the kubelet does not start with a static policy for CPUs unless some CPUs are reserved",
                    "set the kubelet's reservedSystemCPUs, such as \"0\" for the first CPU, or cpu in its kubeReserved or systemReserved");
        }
        return memory.equals("Static")
                        && !value(node, "reserved-memory", "reservedMemory").contains("memory=")
                ? refused(
                        host,
                        "the kubelet does not start with a static policy for memory unless some memory is reserved",
                        "set the kubelet's reservedMemory to the sum of the memory in kubeReserved, systemReserved and evictionHard")
                : Optional.empty();
    }

    /** A flag overrides its field. A field's map prints as a flag is written, with {@code name=value}. */
    private static String value(NodeSettings node, String flag, String field) {
        return node.kubeletArgs()
                .getOrDefault(flag, String.valueOf(node.kubelet().getOrDefault(field, "")));
    }

    private static Optional<Decision> refused(Host host, String what, String remedy) {
        return Optional.of(Decision.refused(host.name(), what, remedy));
    }
}
