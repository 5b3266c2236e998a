package io.kha.lab;

import io.kha.Host;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Stands in for the pods of two manifests, on a thread of its own: a network that replaces kube-proxy, and a cloud's controller. Each
 * begins to work when its ConfigMap is in the cluster.
 */
final class CloudStandIns implements AutoCloseable {
    static final String NETWORK = """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: network, namespace: kube-system}
            data: {api: "{endpointHost}:{endpointPort}", pods: "{podSubnet}"}
            """;
    static final String CONTROLLER = """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: cloud-controller-manager, namespace: kube-system}
            """;

    /** The API restarts under these questions, so a failure is only a reason to ask again. */
    private static final String KUBECTL =
            "k() { kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout 5s -n kube-system \"$@\" 2>/dev/null; }; ";

    private static final String SERVICES = """
            echo "$(k get configmap network -o 'jsonpath={.data.api}')" \
              "$(k get pods -l k8s-app=kube-dns -o wide | awk '/1\\/1 +Running/' | grep -oE '10\\.244\\.[0-9.]+' | head -n 1)"
            """;
    private static final String INITIALIZE = """
            k get configmap cloud-controller-manager >/dev/null || exit 0
            for node in $(k get nodes -o 'jsonpath={range .items[*]}{.metadata.name} {.spec.taints[*].key}{"\\n"}{end}' | awk '/uninitialized/ { print $1 }'); do
              [ -n "$(k get node $node -o 'jsonpath={.spec.providerID}')" ] || k patch node $node -p '{"spec": {"providerID": "lab://by-name/'$node'"}}'
              k taint node $node node.cloudprovider.kubernetes.io/uninitialized-
            done; true
            """;

    private final LabScript script = new LabScript();
    private final List<Host> two;
    private final CompletableFuture<Void> work;
    private volatile boolean controlling;
    private volatile boolean closed;

    /** Takes the master and the worker. */
    CloudStandIns(List<Host> two) {
        this.two = two;
        this.work = CompletableFuture.runAsync(this::work, Thread.ofPlatform().name("stand-ins")::start);
    }

    void startController() {
        controlling = true;
    }

    private void work() {
        var connected = "";
        for (; !closed; OnTheLab.pause(Duration.ofSeconds(2))) {
            var services = script.ssh(two.getFirst().name(), KUBECTL + SERVICES).strip();
            if (services.contains(":") && !services.equals(connected)) {
                System.out.println("    the network leads the Services to " + services);
                connect(services.split(" "));
                connected = services;
            }
            if (controlling) {
                System.out.print(script.ssh(two.getFirst().name(), KUBECTL + INITIALIZE));
            }
        }
    }

    private void connect(String[] targets) {
        var rules = "ip daddr 10.96.0.1 tcp dport 443 dnat to " + targets[0]
                + (targets.length > 1 ? "; ip daddr 10.96.0.10 dnat to " + targets[1] : "");
        for (int i = 0; i < 2; i++) {
            script.ssh(two.get(i).name(), connectScript(i, 1 - i, two.get(1 - i).address(), rules));
        }
    }

    private static String connectScript(int own, int other, String via, String rules) {
        return """
                mkdir -p /etc/cni/net.d && echo '{"cniVersion": "0.4.0", "name": "pods", "plugins": [{"type": "bridge", "bridge": "cni0", "isGateway": true, "hairpinMode": true,
                  "ipam": {"type": "host-local", "subnet": "10.244.%d.0/24", "routes": [{"dst": "0.0.0.0/0"}]}}]}' >/run/pods.conflist &&
                  { cmp -s /run/pods.conflist /etc/cni/net.d/10-pods.conflist || cp /run/pods.conflist /etc/cni/net.d/10-pods.conflist; } &&
                  ip route replace 10.244.%d.0/24 via %s && nft -f - <<END
                table ip services
                delete table ip services
                table ip services {
                  chain services {
                    %s
                  }
                  chain pods { type nat hook prerouting priority -100; jump services; }
                  chain host { type nat hook output priority -100; jump services; }
                  chain back { type nat hook postrouting priority 100; ct status dnat ip saddr 10.244.0.0/16 masquerade; }
                }
                END
                """.formatted(own, other, via, rules);
    }

    /** Throws what has ended the thread early. */
    @Override
    public void close() {
        closed = true;
        work.join();
    }
}
