package io.kha.examples;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Host;
import io.kha.Plan;
import io.kha.Version;
import io.kha.transport.Transport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A {@link ClusterLife} on a lab with at least two workers, with an upgrade to the version in {@code KHA_LAB_UPGRADES}. */
@Tag("proof")
@Tag("kept")
class LifeTest extends OnTheLab {

    @Test
    void realHostsLiveItByTheSameStepsAsSimulatedOnes(@TempDir Path folder) throws IOException {
        var next = Version.parse(lab.get("KHA_LAB_UPGRADES"));
        var simulated = saved("simulated", SimulatedLab.life(lab.env(), lab.version(), next, folder));
        var real = saved("real", ClusterLife.live(new RealHosts(), lab, labAt(next), file("backup")));
        assertAll(
                "the plans are in target/life-simulated.diff and target/life-real.diff",
                real.keySet().stream()
                        .map(stage -> () -> assertEquals(steps(simulated.get(stage)), steps(real.get(stage)), stage)));
    }

    private static List<String> steps(Plan plan) {
        return plan.steps().stream().map(s -> s.id() + " on " + s.host()).toList();
    }

    private static Map<String, Plan> saved(String kind, Map<String, Plan> plans) throws IOException {
        Files.writeString(
                Path.of("target", "life-" + kind + ".diff"),
                plans.entrySet().stream()
                        .map(plan ->
                                "== " + plan.getKey() + "\n" + plan.getValue().diff())
                        .collect(Collectors.joining("\n")));
        return plans;
    }

    private final class RealHosts implements ClusterLife.Machines {
        @Override
        public Transport transport() {
            return lab.ssh();
        }

        @Override
        public String file(String host, String path) {
            return script.ssh(host, "cat " + path);
        }

        @Override
        public void apiserverHas(String master, String flag) {
            var process = script.ssh(master, "pgrep -a kube-apiserver");
            assertTrue(process.contains(flag), process);
        }

        @Override
        public void isBare(String host) {
            LifeTest.this.isBare(host);
        }

        @Override
        public void serve(List<Host> hosts) {
            for (var host : hosts) {
                var url = "http://" + host.address() + ":" + ClusterLife.NODE_PORT;
                eventually("the application answers at " + url, Duration.ofMinutes(2), () -> {
                    var answer = script.ssh(host.name(), "curl -sSm 3 " + url + " 2>&1; true");
                    return answer.equals(ClusterLife.TEXT) ? "" : "it says: " + answer;
                });
            }
        }
    }
}
