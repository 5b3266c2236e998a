package io.kha.internal.model;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The kernel settings that Kubernetes needs. A definition cannot give them another value, and dropping one changes nothing. */
public final class KernelNeeds {
    /** A kubelet sets these at each start. With protectKernelDefaults it does not start without them. */
    public static final Map<String, String> OF_KUBELET = Map.of(
            "vm.overcommit_memory", "1",
            "vm.panic_on_oom", "0",
            "kernel.panic", "10",
            "kernel.panic_on_oops", "1",
            "kernel.keys.root_maxkeys", "1000000",
            "kernel.keys.root_maxbytes", "25000000");

    private KernelNeeds() {}

    /** The values by the settings' names. */
    public static Map<String, String> of(boolean ipv6) {
        var needs = new TreeMap<>(OF_KUBELET);
        needs.put("kernel.modules_disabled", "0"); // the rules for Services load modules when they are first used
        needs.put("net.ipv4.ip_forward", "1");
        needs.put("net.bridge.bridge-nf-call-iptables", "1");
        needs.put("net.bridge.bridge-nf-call-ip6tables", "1");
        for (var interfaces : List.of("all", "default")) {
            needs.put("net.ipv4.conf." + interfaces + ".forwarding", "1");
            if (ipv6) {
                needs.put("net.ipv6.conf." + interfaces + ".forwarding", "1");
                needs.put("net.ipv6.conf." + interfaces + ".disable_ipv6", "0");
            }
        }
        return needs;
    }
}
