package io.kha.lab;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;

/**
 * Runs all of Kubernetes' conformance tests against a cluster that kha has built. {@code KHA_LAB_CONFORMANCE} is the folder with their
 * programs and images, and {@code KHA_LAB_LAYOUT} is external (the default) or binaries.
 */
@Tag("proof")
@Tag("kept")
class ConformanceTest extends OnTheLab {
    /** Kubernetes 1.34 has so many. Fewer mean that the test program is of another release, or has left some out. */
    private static final int TESTS = 424;

    private final Path suite = Path.of(lab.get("KHA_LAB_CONFORMANCE"));
    private final Path reports =
            Path.of("target", "conformance-" + lab.layout()).toAbsolutePath();

    @Test
    void allPass() throws Exception {
        var defined = withSuitesImages(cluster);
        become(defined);
        var kubeconfig = Files.write(
                file("conformance.conf"), kha.access(defined).kubeconfig().reveal());

        int status = runSuite(kubeconfig);

        var results = results();
        results.forEach((result, names) -> System.out.println("    " + names.size() + " " + result));
        assertEquals(
                Set.of("passed"),
                results.keySet(),
                () -> "see " + reports + "\n"
                        + results.entrySet().stream()
                                .filter(result -> !result.getKey().equals("passed"))
                                .flatMap(result ->
                                        result.getValue().stream().map(name -> result.getKey() + ": " + name + "\n"))
                                .reduce("", String::concat));
        assertEquals(TESTS, results.get("passed").size());
        assertEquals(0, status, "the suite has failed outside of its tests, see " + reports);
        clean(defined, "healthy after the tests", Duration.ofMinutes(3));
        var after = kha.plan(defined);
        assertTrue(after.isEmpty(), after::diff);
    }

    /** The suite's folder has a real CoreDNS, in place of the lab's stand-in. */
    private Cluster withSuitesImages(Cluster usual) {
        return usual.with(c -> c.images(i -> i.archives(Stream.concat(
                        i.archives().stream().filter(archive -> !archive.endsWith("coredns.tar")),
                        Stream.of(suite.resolve("images")))
                .toArray(Path[]::new))));
    }

    /** Ginkgo runs the serial tests alone, after the others. */
    private int runSuite(Path kubeconfig) throws IOException, InterruptedException {
        Files.createDirectories(reports);
        Files.deleteIfExists(report());
        var log = reports.resolve("ginkgo.log");
        System.out.println("    the tests run, see " + log);
        var ginkgo = new ProcessBuilder(
                        suite.resolve("ginkgo").toString(),
                        "--procs=12",
                        "--timeout=2h",
                        "--no-color",
                        "--focus=\\[Conformance\\]",
                        suite.resolve("e2e.test").toString(),
                        "--",
                        "--provider=skeleton",
                        "--kubeconfig=" + kubeconfig,
                        "--kubectl-path=" + lab.get("LAB_PROGRAMS") + "/kubectl",
                        "--report-dir=" + reports)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        ginkgo.environment()
                .keySet()
                .removeIf(name -> name.toLowerCase(Locale.ROOT).endsWith("_proxy"));
        ginkgo.environment()
                .put("KUBECACHEDIR", Path.of(lab.get("LAB_STATE"), "kubectl").toString());
        var running = ginkgo.start();
        try {
            return running.waitFor();
        } finally {
            running.destroy();
        }
    }

    private Path report() {
        return reports.resolve("junit_01.xml");
    }

    /** The names of the conformance tests, by their results. */
    private Map<String, List<String>> results() throws Exception {
        assertTrue(Files.exists(report()), "the suite has written no report, see " + reports);
        var cases = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(report().toFile())
                .getElementsByTagName("testcase");
        return IntStream.range(0, cases.getLength())
                .mapToObj(i -> (Element) cases.item(i))
                .filter(test -> test.getAttribute("name").contains("[Conformance]"))
                .collect(groupingBy(
                        test -> test.getAttribute("status"),
                        TreeMap::new,
                        mapping(test -> test.getAttribute("name"), toList())));
    }
}
