package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Host;
import io.kha.transport.Transport;
import java.time.Duration;
import java.util.List;

/** The lab's hosts, for a {@link ClusterLife}. */
record RealHosts(OnTheLab test) implements ClusterLife.Machines {
    @Override
    public Transport transport() {
        return test.lab.ssh();
    }

    @Override
    public String file(String host, String path) {
        return test.script.ssh(host, "cat " + path);
    }

    @Override
    public void apiserverHas(String master, String flag) {
        var process = test.script.ssh(master, "pgrep -a kube-apiserver");
        assertTrue(process.contains(flag), process);
    }

    @Override
    public void reboot(List<Host> hosts) {
        test.script.reboot(hosts.stream().map(Host::name).toArray(String[]::new));
    }

    @Override
    public void isBare(String host) {
        test.isBare(host);
    }

    @Override
    public void serve(List<Host> hosts) {
        for (var host : hosts) {
            var url = "http://" + host.address() + ":" + ClusterLife.NODE_PORT;
            test.eventually("the application answers at " + url, Duration.ofMinutes(2), () -> {
                var answer = test.script.ssh(host.name(), "curl -sSm 3 " + url + " 2>&1; true");
                return answer.equals(ClusterLife.TEXT) ? "" : "it says: " + answer;
            });
        }
    }
}
