package io.kha.internal.simulation.kubernetes;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.simulation.base.Flags;
import io.kha.internal.simulation.host.HostParts;
import io.kha.testing.SimulatedHost;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** The state files of a kubelet's managers of CPUs and memory, by their policies alone. */
final class ManagerStates {
    private static final Map<String, String> DEFAULTS = Map.of("cpu", "none", "memory", "None");

    private ManagerStates() {}

    private static String file(String kind) {
        return "/var/lib/kubelet/" + kind + "_manager_state";
    }

    private static String state(SimulatedHost host, JsonNode fields, String kind, String otherwise) {
        var flag = Flags.value(HostParts.of(host).kubeletOptions.words(), "--" + kind + "-manager-policy");
        return "{\"policyName\":\"" + (flag.isEmpty() ? asText(fields.path(kind + "ManagerPolicy"), otherwise) : flag)
                + "\"}";
    }

    /** A kubelet that starts writes those that are missing. */
    static void write(SimulatedHost host, JsonNode fields) {
        DEFAULTS.forEach((kind, otherwise) -> {
            if (!fields.isEmpty() && host.text(file(kind)).isEmpty()) {
                host.write(file(kind), state(host, fields, kind, otherwise));
            }
        });
    }

    /** It does not run with one of another policy. */
    static boolean fit(SimulatedHost host, JsonNode fields) {
        return DEFAULTS.entrySet().stream()
                .allMatch(manager -> host.text(file(manager.getKey())).isEmpty()
                        || host.text(file(manager.getKey()))
                                .equals(state(host, fields, manager.getKey(), manager.getValue())));
    }
}
