package io.kha.lab;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Definition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import tools.jackson.databind.ObjectMapper;

/**
 * Eighteen widely used add-ons in one definition, on one master, by the command with 256 MiB of heap. {@code KHA_LAB_ADDONS} names
 * the folder of their files. None of their pods runs, so the test marks the hooks' Jobs as complete. Each test can also run alone on a
 * lab that the one before it has left.
 */
@Tag("proof")
@Tag("kept")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PopularAddonsTest extends OnTheLab {
    private static final String MARKER = "neverShownValue";
    private static final int CHARTS = 16;
    private static final String NO_PODS = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicy
            metadata: {name: no-pods}
            spec:
              matchConstraints:
                resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
              validations: [{expression: "request.namespace == 'kube-system'", message: the lab lacks the images}]
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicyBinding
            metadata: {name: no-pods}
            spec: {policyName: no-pods, validationActions: [Deny]}
            """;

    private final Path work = Path.of(lab.get("LAB_STATE"), "popular-addons");

    @Test
    @Order(1)
    void theClusterIsBuilt() {
        built();
    }

    @Test
    @Order(2)
    void allAreInstalled() throws IOException, InterruptedException {
        kubectl(new String[] {"apply", "-f", "-"}, NO_PODS).orFail("kubectl apply");
        var markers = define(1);
        planAndApply("--yes").orFail("the installation");
        assertEquals(CHARTS, releases(",status=deployed,version=1"));
        secretsHave(markers);
        run("plan --diff").orFail("the plan that should be empty");
    }

    @Test
    @Order(3)
    void allAreUpgraded_withAtMostOneStop() throws IOException, InterruptedException {
        var markers = define(2);
        var first = planAndApply("--confirm lab");
        if (!first.ok()) {
            assertTrue(first.out().contains("the plan did not list"), first.out());
            planAndApply("--confirm lab").orFail("the upgrade after its stop");
        }
        assertEquals(CHARTS, releases(",status=deployed,version=2"));
        secretsHave(markers);
        run("plan --diff").orFail("the plan that should be empty");
    }

    @Test
    @Order(4)
    void theHistoryAndTheDiagnosisHaveNoMarker() throws IOException, InterruptedException {
        var history = new ObjectMapper().readTree(run("history --json").orFail("history"));
        var recorded = new StringBuilder();
        for (var revision : history.findValuesAsString("number")) {
            recorded.append(run("history --revision " + revision).orFail("history"));
        }
        assertTrue(recorded.toString().contains("routing_key"));

        var archive = file("diagnosis.zip");
        run("diagnose " + archive).orFail("diagnose");
        try (var in = new ZipInputStream(Files.newInputStream(archive))) {
            for (var entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                hasNoMarker(entry.getName(), new String(in.readAllBytes(), UTF_8));
            }
        }
        hasNoMarker(
                "the master's logs and notes",
                script.ssh(
                        "master-1",
                        "journalctl -o cat; find /var/lib/kha /run/kha /var/log/pods -type f -exec cat {} +"));
    }

    @Test
    @Order(5)
    void allAreRemovedAtOnce() throws IOException, InterruptedException {
        var data = persistently("get", "crd,namespaces,pvc", "-A", "-o", "name");
        define("[]");
        planAndApply("--confirm lab").orFail("the removal");
        assertEquals(0, releases(""));
        assertEquals(data, persistently("get", "crd,namespaces,pvc", "-A", "-o", "name"));
        assertEquals(
                "deployment.apps/coredns\ndaemonset.apps/kube-proxy",
                persistently(
                        "get",
                        "deploy,ds,sts,validatingwebhookconfigurations,mutatingwebhookconfigurations",
                        "-A",
                        "-o",
                        "name"));
        run("plan --diff").orFail("the plan that should be empty");
    }

    /** Defines the first or the second version of each add-on, and returns the markers in their values. */
    private List<String> define(int version) throws IOException {
        var addons = Files.readString(Path.of("src/test/resources/popular-addons.yaml"))
                .replaceAll("(?m)^ *#.*\n", "")
                .replaceAll("<(.*?)\\|(.*?)>", "$" + version)
                .replaceAll("(, |\n  )(chart|manifests): ", "$1wait: false$0" + lab.get("KHA_LAB_ADDONS") + "/");
        var markers = new ArrayList<String>();
        define(Pattern.compile("MARK(64)?").matcher(addons).replaceAll(found -> {
            var marker = MARKER + (version * 1000 + markers.size());
            markers.add(marker);
            return found.group(1) == null ? marker : Base64.getEncoder().encodeToString(marker.getBytes(UTF_8));
        }));
        return markers;
    }

    private void define(String addons) throws IOException {
        Files.writeString(
                Files.createDirectories(work).resolve("cluster.yaml"),
                Definition.toYaml(cluster) + "addons:\n  helm: " + lab.get("KHA_LAB_HELM_4") + "\n  install:\n"
                        + addons.indent(4));
    }

    private Command planAndApply(String consent) throws IOException, InterruptedException {
        assertEquals(2, run("plan --diff --out plan.json").exit(), "a plan with changes");
        hasNoMarker("the saved plan", Files.readString(work.resolve("plan.json")));
        return run("apply plan.json " + consent);
    }

    /** Runs kha, and searches its output and its log. */
    private Command run(String arguments) throws IOException, InterruptedException {
        var output = work.resolve("output");
        var begun = System.nanoTime();
        var process = new ProcessBuilder(
                        "bash",
                        "-c",
                        "exec java -Xmx256m -XX:+UseSerialGC " + lab.get("KHA_LAB_LAUNCHER") + " " + arguments
                                + " --log log --key \"$LAB_KEY\" --known-hosts \"$LAB_KNOWN_HOSTS\"")
                .directory(work.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            while (!process.waitFor(1500, TimeUnit.MILLISECONDS)) {
                assertFalse(
                        System.nanoTime() - begun > TimeUnit.MINUTES.toNanos(15), "kha does not end: see " + output);
                if (arguments.startsWith("apply")) {
                    completeJobs();
                }
            }
        } finally {
            process.destroy();
        }
        var said = Files.readString(output);
        System.out.printf(
                "$ kha %s%n%s    exit %d after %.0f s%n",
                arguments, said, process.exitValue(), (System.nanoTime() - begun) / 1e9);
        hasNoMarker("the output", said);
        hasNoMarker("the log", Files.readString(work.resolve("log")));
        return new Command(process.exitValue(), said);
    }

    private void completeJobs() throws IOException {
        for (var job : new ObjectMapper()
                .readTree(persistently("get", "--raw", "/apis/batch/v1/jobs"))
                .path("items")) {
            if (job.path("status").has("startTime") && !job.path("status").has("completionTime")) {
                var status = """
                        {"status": {"succeeded": 1, "completionTime": "%s", "conditions": [
                          {"type": "SuccessCriteriaMet", "status": "True"}, {"type": "Complete", "status": "True"}]}}
                        """.formatted(Instant.now());
                persistently(
                        "patch",
                        "job/" + job.at("/metadata/name").asString(""),
                        "--namespace=" + job.at("/metadata/namespace").asString(""),
                        "--subresource=status",
                        "--type=merge",
                        "--patch=" + status);
            }
        }
    }

    private long releases(String labels) {
        return persistently("get", "secrets", "-A", "-l", "owner=helm" + labels, "-o", "name")
                .lines()
                .count();
    }

    /** A registry's login is in base64 once more. */
    private void secretsHave(List<String> markers) {
        var data = persistently(
                "get",
                "secrets",
                "-A",
                "-l",
                "owner!=helm",
                "-o",
                "go-template={{range .items}}{{range .data}}{{if .}}{{base64decode .}}{{end}}{{end}}{{end}}");
        var decoded = Pattern.compile("\"auth\": *\"([^\"]+)\"")
                .matcher(data)
                .replaceAll(login -> new String(Base64.getDecoder().decode(login.group(1)), UTF_8));
        assertEquals(
                List.of(), markers.stream().filter(it -> !decoded.contains(it)).toList(), "in no Secret");
        System.out.println("    Secrets have all " + markers.size() + " markers");
    }

    private static void hasNoMarker(String where, String text) throws IOException {
        var needles = new Needles();
        needles.add(MARKER);
        assertEquals(Set.of(), needles.in(text), "a marker is in " + where);
    }
}
