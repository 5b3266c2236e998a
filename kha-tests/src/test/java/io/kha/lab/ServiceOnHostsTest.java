package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Definition;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example service updates a master and a worker. A pod that is slow to end keeps the worker's drain going for as long as the test needs. */
@Tag("proof")
@Tag("kept")
class ServiceOnHostsTest extends OnTheLab {

    @Test
    void oneJvmPlans_anotherIsStoppedDuringADrain_andAThirdFinishes(@TempDir Path data) throws Exception {
        var updated = cluster.with(c -> c.maintenance(m -> m.hostUpdate("now")));
        String plan;
        try (var first = start(data)) {
            var build = first.plan(Definition.toYaml(cluster));
            first.approve(build);
            first.await(build, "applied");
            script.emptyRepository(cluster);
            var pause = script.ssh("worker-1", "ctr -n k8s.io images ls -q | grep -m 1 /pause:");
            kubectl(new String[] {"create", "-f", "-"}, podManifest(pause.strip()))
                    .orFail("the pod");
            persistently("wait", "pod/slow", "--for=condition=Ready", "--timeout=2m");
            plan = first.plan(Definition.toYaml(updated));
            assertTrue(first.get(plan).required("losses").toString().contains("default/slow"));
        }
        try (var second = start(data)) {
            second.approve(plan);
            persistently("wait", "pod/slow", "--for=jsonpath={.metadata.deletionTimestamp}", "--timeout=3m");
            assertEquals(2, second.get(plan + "/status").required("hosts").size());
            second.terminateDuring(plan);
        }
        assertEquals("true", cordoned());
        try (var third = start(data)) {
            pause(Duration.ofSeconds(15)); // it has to meet the drain while that still runs
            var waiting = third.get(plan + "/run");
            assertTrue(waiting.required("approved").asBoolean(false), waiting::toString);
            persistently("delete", "pod/slow", "--force");
            System.out.println("    " + third.await(plan, "applied"));
        }
        assertEquals("", cordoned());
        clean(updated, "healthy", Duration.ofMinutes(2));
        var rest = kha.plan(updated);
        assertTrue(rest.isUpToDate(), rest::diff);
    }

    private static String podManifest(String image) {
        return """
                apiVersion: v1
                kind: Pod
                metadata: {name: slow}
                spec:
                  nodeName: worker-1
                  terminationGracePeriodSeconds: 900
                  containers: [{name: main, image: "%s", lifecycle: {preStop: {sleep: {seconds: 900}}}}]
                """.formatted(image);
    }

    private String cordoned() {
        return persistently("get", "node/worker-1", "-o", "jsonpath={.spec.unschedulable}");
    }

    private ServiceProcess start(Path data) throws Exception {
        return new ServiceProcess(
                data,
                "--kha.networks=192.168.60.0/24",
                "--kha.files=" + Path.of(lab.get("LAB_IMAGES")).getParent(),
                "--kha.ssh.key=" + lab.get("LAB_KEY"),
                "--kha.ssh.known-hosts=" + lab.get("LAB_KNOWN_HOSTS"));
    }
}
