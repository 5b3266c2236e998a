package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** A node reads its Node from etcd through its own proxy, twice a second, each time on a new connection and without a retry. */
final class ProxiedRequests implements AutoCloseable {
    private static final double LIMIT_SECONDS = 3;

    private static final String START = """
            systemctl -q stop UNIT 2>/dev/null
            cat >/run/UNIT.sh <<'END'
            node=$(openssl x509 -noout -subject -in /var/lib/kubelet/pki/kubelet-client-current.pem)
            while sleep 0.5; do
              now=SERVER server=${now:-$server}
              curl -s -o /dev/null -m 30 --cacert /etc/kubernetes/pki/ca.crt --cert /var/lib/kubelet/pki/kubelet-client-current.pem \\
                -w "$EPOCHSECONDS %{time_total} %{http_code} %{errormsg}\\n" "$server/api/v1/nodes/${node##*system:node:}" &
            done >/run/UNIT
            END
            systemd-run --collect --unit UNIT bash /run/UNIT.sh
            """;

    record Request(Instant began, double seconds, String answer) {}

    private final LabScript script = new LabScript();
    private final Instant begun = Instant.now();
    private final String node;
    private final String unit;

    ProxiedRequests(String node) {
        this(node, "requests", "https://127.0.0.1:8443");
    }

    /** Asks another server instead: a word that the node's shell expands before each request. While it is empty, the last one holds. */
    ProxiedRequests(String node, String unit, String server) {
        this.node = node;
        this.unit = unit;
        script.ssh(node, START.replace("UNIT", unit).replace("SERVER", server));
    }

    /** Prints and returns the requests that got an error, or no answer within three seconds. */
    List<Request> failed() {
        var all = script.ssh(node, "sort -n /run/" + unit)
                .lines()
                .map(line -> line.strip().split(" ", 3))
                .map(words -> new Request(
                        Instant.ofEpochSecond(Long.parseLong(words[0])), Double.parseDouble(words[1]), words[2]))
                .toList();
        var failed = all.stream()
                .filter(request -> !request.answer().equals("200") || request.seconds() > LIMIT_SECONDS)
                .toList();
        System.out.printf("    %d of %d requests failed or were late%n", failed.size(), all.size());
        failed.forEach(request -> System.out.println("      " + request));
        assertTrue(all.size() > Duration.between(begun, Instant.now()).toSeconds(), node + " did not ask all along");
        return failed;
    }

    @Override
    public void close() {
        script.ssh(node, "systemctl stop " + unit);
    }
}
