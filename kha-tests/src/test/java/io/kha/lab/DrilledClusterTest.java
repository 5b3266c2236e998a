package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cancellation;
import io.kha.Drill;
import io.kha.DrillReport;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.examples.Lab;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The drill on real hosts: whole, killed in the middle of each part, and on clusters whose other hosts cannot take over. {@code KHA_LAB_LAYOUT} is external or binaries. */
@Tag("proof")
@Order(6)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DrilledClusterTest extends OnTheLab {
    /** A lease of 15 seconds, and candidates that look every few seconds. */
    private static final Duration LEADER = Duration.ofSeconds(15 + 9);

    private static final Duration VIP = Duration.ofSeconds(4);

    /** The lab's hosts, whose power the caller can cut. */
    private final Drill.Power power = new Drill.Power() {
        @Override
        public void off(Host host) {
            script.crash(host.name());
        }

        @Override
        public void on(Host host) {
            script.boot(host.name());
        }
    };

    @BeforeAll
    void start() {
        built();
    }

    @Test
    @Order(1)
    void everyPartIsTakenOver() throws IOException {
        var drill = kha.drill(cluster, d -> d.power(power));
        System.out.println(drill);
        var report = drilled(drill);
        Files.writeString(Path.of("target", "drill.html"), report.toHtml());
        Files.writeString(Path.of("target", "drill.json"), report.toJson());
        assertTrue(report.passed(), report::toString);
        assertEquals(0, report.lostWrites());
        assertTrue(kha.plan(cluster).isEmpty(), () -> kha.plan(cluster).diff());
        for (var act : report.acts()) {
            var limit = switch (act.part()) {
                case Drill.CONTROLLER_MANAGER, Drill.SCHEDULER -> LEADER;
                case Drill.KEEPALIVED -> Duration.ofSeconds(1);
                default -> VIP;
            };
            act.failovers()
                    .forEach(t -> t.after().ifPresent(after -> assertTrue(after.compareTo(limit) <= 0, t::toString)));
            assertTrue(act.longestOutage().compareTo(Duration.ofSeconds(6)) <= 0, report::toString);
        }
    }

    /** A stopped load balancer is the slowest case: keepalived's check has to fail twice. */
    @Test
    @Order(5)
    void theVipMovesQuicklyTenTimes() {
        var drill = kha.drill(cluster, d -> d.parts(Drill.LOAD_BALANCER));
        var times = Stream.generate(() -> kha.run(drill).orThrow())
                .limit(10)
                .map(report -> report.acts()
                        .getFirst()
                        .failovers()
                        .getFirst()
                        .after()
                        .orElseThrow()
                        .toMillis())
                .sorted()
                .toList();
        System.out.println("    the VIP moved after " + times + " ms");
        assertTrue(times.get(9) <= VIP.toMillis() && (times.get(4) + times.get(5)) / 2 <= 2500, times::toString);
    }

    private DrillReport drilled(Drill drill) {
        var report = kha.run(drill, line -> System.out.println("    " + line), Cancellation.create());
        System.out.println(report);
        return report;
    }

    /** For a process of its own: a drill of one part. */
    static final class OnePart {
        private OnePart() {}

        public static void main(String[] part) {
            var lab = Lab.ofThisProcess();
            try (var kha = io.kha.Kha.over(lab.ssh())) {
                kha.run(kha.drill(lab.inLayout(), d -> d.parts(part)), System.out::println, Cancellation.create());
            }
        }
    }

    @Test
    @Order(2)
    void aDrillThatIsKilledLeavesNothingStopped() throws Exception {
        for (var part : kha.drill(cluster).parts()) {
            var process = new ProcessBuilder(
                            System.getProperty("java.home") + "/bin/java",
                            "-cp",
                            System.getProperty("java.class.path"),
                            OnePart.class.getName(),
                            part)
                    .redirectErrorStream(true)
                    .start();
            var said = new ArrayList<String>();
            try (var out =
                    new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
                for (var line = out.readLine(); line != null && !line.contains(": stopping "); line = out.readLine()) {
                    said.add(line);
                }
                eventually(
                        part + " is stopped", Duration.ofSeconds(60), () -> left().isEmpty() ? "it runs: " + said : "");
                process.destroyForcibly().waitFor();
            }
            eventually(part + " runs again", Duration.ofMinutes(2), () -> {
                var left = left();
                var findings = findings();
                return !left.isEmpty()
                        ? left
                        : !findings.isEmpty()
                                ? findings.toString()
                                : kha.plan(cluster).isEmpty() ? "" : "a plan";
            });
        }
    }

    /** What a drill has left on the masters. */
    private String left() {
        var left = new StringBuilder();
        masters()
                .forEach(
                        master -> left.append(
                                script.ssh(
                                        master,
                                        "ls -d /usr/local/sbin/kha-drill /etc/systemd/system/kha-drill* /etc/kubernetes/kha-drill* 2>/dev/null || true")));
        return left.toString();
    }

    @Test
    @Order(3)
    void withoutAnotherControllerManagerNothingIsStopped() {
        var others = masters().subList(1, 3);
        var stop = binaries
                ? "systemctl stop kube-controller-manager"
                : "mv /etc/kubernetes/manifests/kube-controller-manager.yaml /root/";
        var start = binaries
                ? "systemctl start kube-controller-manager"
                : "mv /root/kube-controller-manager.yaml /etc/kubernetes/manifests/";
        others.forEach(master -> script.ssh(master, stop));
        var reason = binaries ? "kube-controller-manager is inactive" : "no other process";
        found("nobody can take over", Duration.ofMinutes(2), f -> f.what().contains(reason));
        var refused = assertThrows(KhaException.class, () -> kha.drill(cluster));
        System.out.println(refused.getMessage());
        others.forEach(master -> script.ssh(master, start));
        clean("mended", Duration.ofMinutes(3));
    }

    /** Programs that hang look well from outside, until they are needed. */
    @Test
    @Order(4)
    void hangingStandbysAreFound() {
        for (var part : List.of(Drill.KEEPALIVED, Drill.SCHEDULER)) {
            var program = part.equals(Drill.SCHEDULER) ? "kube-scheduler" : "keepalived";
            var leader = part.equals(Drill.SCHEDULER)
                    ? kha.status(cluster).leader("scheduler").host().orElseThrow()
                    : holder();
            var others =
                    masters().stream().filter(master -> !master.equals(leader)).toList();
            var drill = kha.drill(cluster, d -> d.parts(part));
            others.forEach(master -> script.ssh(master, "pkill -STOP -x " + program));
            try {
                if (binaries && part.equals(Drill.SCHEDULER)) { // kha asks each unit itself, before it stops one
                    var refused = assertThrows(KhaException.class, () -> drilled(drill));
                    assertTrue(refused.getMessage().contains("kube-scheduler is not healthy"), refused::getMessage);
                } else {
                    var report = drilled(drill);
                    assertFalse(report.passed());
                    var problem = report.acts().getFirst().problem();
                    assertTrue(problem.contains("no host took over from " + leader), report::toString);
                }
            } finally {
                others.forEach(master -> script.ssh(master, "pkill -CONT -x " + program + " || true"));
            }
            assertEquals("", left());
            clean("mended", Duration.ofMinutes(3));
        }
    }
}
