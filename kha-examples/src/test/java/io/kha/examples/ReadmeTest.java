package io.kha.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Definition;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Hosts;
import io.kha.Kha;
import io.kha.Outcome;
import io.kha.Secret;
import io.kha.Wording;
import io.kha.k8s.KubernetesApi;
import io.kha.step.Recipe;
import io.kha.testing.Program;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the README and the pages show is what the examples run and the library says. */
class ReadmeTest {
    private static final Path README = Path.of("..", "README.md");
    private static final Path EMBEDDING = Path.of("../docs/guides/java/embedding.md");
    private static final Pattern REGION = Pattern.compile("(?s) *// tag::(\\w+)\\[]\\n(.*?) *// end::\\1\\[]");
    private static final Pattern LINK = Pattern.compile("]\\((?!http)([^)#\\s]*)(?:#([^)\\s]*))?\\)");
    private static final Cluster TWO = Simulated.cluster().with(c -> c.workers("192.168.60.82"));

    @Test
    void snippets_arePartsOfTheExamples() throws IOException {
        var regions = new HashSet<String>();
        for (var file : files(Path.of("src"), ".java")) {
            regions.addAll(regions(Files.readString(file)));
        }
        for (var file : files(Path.of("src"), ".jsh")) { // bin/jshell-examples runs them
            regions.addAll(regions(Files.readString(file)));
        }
        var shown = new HashSet<String>();
        for (var page : pages()) {
            shown.addAll(blocks(Files.readString(page), "java"));
        }
        assertEquals(regions, shown);
    }

    @Test
    void readme_showsTheClusterOfInit_inYamlAndInJava(@TempDir Path folder) throws IOException {
        // spotless:off
        // tag::readme[]
        var cluster = Cluster.of("prod", c -> c
          .kubernetes("1.37.4")
          .masters("10.0.0.11", "10.0.0.12", "10.0.0.13")
          .workers("10.0.0.21", "10.0.0.22")
          .endpoint(Endpoint.nodeProxy())
          .network(Cni.flannel("10.244.0.0/16"))
          .etcd(Etcd.stacked()));
        // end::readme[]
        // spotless:on
        var yaml = blocks(Files.readString(README), "yaml").getFirst();
        assertEquals(cluster, Definition.read(Files.writeString(folder.resolve("cluster.yaml"), yaml)));
        assertEquals(cluster, Definition.read(Path.of("../kha-cli/src/main/resources/io/kha/cli/cluster.yaml")));
    }

    /** bin/release-tests makes a project of the first Java block and the first XML block. */
    @Test
    void javaGuide_beginsWithAWholeProject() throws IOException {
        var page = Files.readString(EMBEDDING);
        assertTrue(blocks(page, "java").getFirst().contains("\nvoid main() {"));
        assertTrue(blocks(page, "xml").getFirst().endsWith("</project>\n"));
    }

    @Tag("slow")
    @Test
    void javaGuidesProgram_runsAsShown(@TempDir Path folder) throws Exception {
        var shown = blocks(Files.readString(EMBEDDING), "java").getFirst();
        var said = launch(0, Files.writeString(folder.resolve("TryOut.java"), shown));
        assertTrue(said.contains("\nhealthy"), said);
    }

    @Tag("slow")
    @Test
    void planFromFile_printsThePlanOrTheMistakes(@TempDir Path folder) throws Exception {
        var program = Path.of("src/main/java/PlanFromFile.java");
        var plan = launch(0, program, "cluster.yaml");
        assertTrue(plan.contains("kubeadm/init"), plan);

        var wrong = Files.writeString(folder.resolve("cluster.yaml"), "wokers: []");
        var mistakes = launch(1, program, wrong.toString());
        assertTrue(mistakes.startsWith(wrong + " is not valid:"), mistakes);
    }

    @Test
    void linksLeadSomewhere() throws IOException {
        var broken = new ArrayList<String>();
        for (var page : pages()) {
            var links = LINK.matcher(Files.readString(page));
            while (links.find()) {
                var target = links.group(1).isEmpty() ? page : page.resolveSibling(links.group(1));
                var part = links.group(2);
                if (!Files.exists(target)
                        || part != null
                                && Files.readString(target)
                                        .lines()
                                        .filter(line -> line.startsWith("#"))
                                        .noneMatch(line -> anchor(line).equals(part))) {
                    broken.add(page + ": " + links.group());
                }
            }
        }
        assertEquals(List.of(), broken);
    }

    @Tag("slow")
    @Test
    void programs_run() throws Exception {
        var cluster = Simulated.cluster();
        var recipe = Recipe.standard(new KubernetesApi()).before("kubeadm/init", new Banner("kha\n"), Cluster::hosts);
        var fleet = SimulatedFleet.of(cluster);
        try (var kha = Kha.over(new Logged(fleet), o -> o.recipe(recipe))) {
            var said = new ArrayList<String>();
            var outcome = Embedded.listened(kha, cluster, said::add);
            assertTrue(Embedded.handled(outcome).endsWith(" changes"), Embedded.handled(outcome));
            assertTrue(said.stream().anyMatch(line -> line.contains("site/banner")), said::toString);
            assertEquals("kha\n", fleet.hosts().getFirst().text("/etc/motd"));
            assertEquals(0, Embedded.limited(kha, kha.plan(cluster)).orThrow().changes());
            Embedded.followed(kha, kha.plan(cluster), said::add).orThrow();
            assertEquals(fleet.hosts().size(), Embedded.nodes(kha, cluster, fleet));
        }
        var tenant = "{name: a, kubernetes: 1.36.2, masters: [10.0.7.1], network: {bridge: 10.244.0.0/16}}";
        assertEquals("a", Embedded.ofTenant(tenant, _ -> null).name());
        var outcomes = Embedded.several(List.of(cluster, TWO), SimulatedFleet::of, Runnable::run);
        assertEquals(2, outcomes.size());
        outcomes.forEach(Outcome::orThrow);
    }

    @Test
    void stepWithABound_runsInANewCluster() {
        var fleet = SimulatedFleet.of(TWO);
        fleet.program("cp", (host, argv, _) -> {
            host.write(argv.get(2), host.text(argv.get(1)));
            return Program.ok("");
        });
        var recipe = Recipe.standard().after("kubeadm/init", new SharedCa(), Cluster::masters);
        try (var kha = Kha.over(fleet, o -> o.recipe(recipe))) {
            kha.apply(kha.plan(TWO)).orThrow();
            assertTrue(fleet.hosts().getFirst().text("/etc/cluster-ca.crt").contains("BEGIN CERTIFICATE"));
        }
    }

    @Test
    void definitionWithoutPrograms_isPlanned() {
        var cluster = FirstProgram.fresh();
        try (var kha = Kha.over(new Logged(SimulatedFleet.of(cluster)))) {
            assertEquals(List.of(), kha.plan(cluster).problems());
        }
    }

    @Tag("slow")
    @Test
    void changesOfARunningCluster_run() {
        var cluster = FirstProgram.grown(Simulated.cluster()
                .with(c -> c.masters(Hosts.range("192.168.60.71", 3)).workers("192.168.60.81")));
        for (var changed : Kept.changes(cluster)) {
            try (var kha = Kha.over(SimulatedFleet.of(Hosts.range("192.168.60.71", 12).stream()
                    .filter(host -> !host.address().endsWith(".80"))
                    .toList()))) {
                kha.apply(kha.plan(cluster)).orThrow();
                assertFalse(kha.plan(changed).isEmpty());
                Kept.upgrade(kha, changed);
                Kept.reset(kha, changed);
            }
        }
    }

    @Tag("slow")
    @Test
    void settingsAndRotation_run() {
        try (var kha = Kha.over(SimulatedFleet.of(TWO))) {
            kha.apply(kha.plan(TWO)).orThrow();
            var changed = Hardened.set(
                    kha,
                    TWO,
                    "{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata}]}",
                    Secret.of("A".repeat(43) + "="));
            Hardened.rotate(kha, changed);
            assertTrue(kha.plan(changed).isEmpty());
        }
    }

    @Tag("slow")
    @Test
    void drill_runs(@TempDir Path folder) throws IOException {
        var cluster = Simulated.cluster();
        var fleet = SimulatedFleet.of(cluster);
        Drilled.drawn(fleet, cluster, folder.resolve("apply.html"));
        try (var kha = Kha.over(fleet)) {
            assertTrue(
                    Drilled.drilled(kha, cluster, folder.resolve("drill.html")).passed());
            var drill = Drilled.withHosts(
                    kha, cluster, host -> fleet.crash(fleet.host(host)), host -> fleet.boot(fleet.host(host)));
            kha.run(drill).orThrow();
            var page = Files.readString(Path.of("../docs/guides/operate/health.md"));
            var builders = new ArrayList<Cluster.Builder>();
            var _ = cluster.with(builders::add);
            var shown = kha.drill(builders.getFirst().build(Wording.COMMAND)).toString();
            assertTrue(page.contains(shown.indent(4)), shown);
        }
    }

    @Test
    void status_isThatOfAClusterWithTheDefaultVersions() throws IOException {
        var cluster = FirstProgram.fresh();
        try (var kha = Kha.over(SimulatedFleet.of(cluster), o -> o.executor(Runnable::run))) {
            kha.apply(kha.plan(cluster)).orThrow();
            var status = FirstProgram.status(kha, cluster).toString();
            var shown = status.lines()
                    .map(line -> line.isEmpty() ? "" : "    " + line)
                    .toList();
            assertTrue(
                    Files.readString(Path.of("../docs/guides/operate/health.md"))
                            .contains(String.join("\n", shown)),
                    status);
        }
    }

    @Test
    void firstProgram_isPlannedAndApplied_asItStands(@TempDir Path folder) throws IOException {
        var key = Files.writeString(
                folder.resolve("kubernetes.asc"),
                "-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nmQEN\n-----END PGP PUBLIC KEY BLOCK-----\n");
        for (var program : List.of("etcd", "etcdctl")) {
            Files.writeString(folder.resolve(program), "#!/bin/sh\n# " + program + "\n");
        }
        var cluster = FirstProgram.cluster(key, folder);
        assertEquals(List.of(), cluster.warnings());
        var grown = FirstProgram.grown(cluster);
        try (var kha = Kha.over(SimulatedFleet.of(grown), o -> o.executor(Runnable::run))) {
            var plan = kha.plan(cluster);
            assertEquals(List.of(), plan.problems());
            assertTrue(plan.diff().contains("deb [signed-by=/etc/apt/keyrings/"), plan::diff);
            FirstProgram.saved(kha, cluster, folder.resolve("plan.json"));
            assertTrue(kha.plan(cluster).isEmpty());
            FirstProgram.metrics(kha, cluster, folder.resolve("kha.prom"));
            assertTrue(Files.readString(folder.resolve("kha.prom")).contains("kha_plan_changes{cluster=\"prod\"} 0\n"));
            kha.apply(kha.plan(grown)).orThrow();
            assertEquals(List.of(), kha.verify(grown).findings());
        }
    }

    @Test
    void definition_isShownAndPlanned() throws IOException {
        var example = Path.of("cluster.yaml");
        var page = Files.readString(Path.of("../docs/guides/build/definition.md"));
        assertEquals(Files.readString(example), blocks(page, "yaml").getFirst());
        var cluster = Definition.read(example);
        try (var kha = Kha.over(SimulatedFleet.of(cluster))) {
            assertEquals(List.of(), kha.plan(cluster).errors());
        }
    }

    @Test
    void coordinates_areThoseOfTheBuild() throws IOException {
        var pom = Files.readString(Path.of("..", "pom.xml"));
        var shown = blocks(Files.readString(EMBEDDING), "xml").getFirst();
        assertEquals(valueAfter("<maven.compiler.release>", pom), valueAfter("<maven.compiler.release>", shown));
        assertEquals(version("kha", pom), version("kha-bom", shown));
        assertEquals(valueAfter("<slf4j.version>", pom), version("slf4j-nop", shown));
        assertEquals(version("junit-bom", pom), version("junit-jupiter", shown));
        for (var plugin : List.of("maven-compiler-plugin", "maven-surefire-plugin")) {
            assertEquals(version(plugin, pom), version(plugin, shown), plugin);
        }
    }

    /** Runs a source file with the {@code java} launcher, checks its exit status, and returns its output. */
    private static String launch(int status, Path source, String... arguments) throws Exception {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var command = new ArrayList<>(List.of(java, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), source.toString()));
        command.addAll(List.of(arguments));
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (var output = process.inputReader()) {
            var said = output.readAllAsString();
            assertEquals(status, process.waitFor(), said);
            return said;
        }
    }

    private static String version(String artifact, String pom) {
        return valueAfter("<artifactId>" + artifact + "</artifactId>\\s*<version>", pom);
    }

    private static String valueAfter(String regex, String pom) {
        var value = Pattern.compile(regex + "([^<]+)").matcher(pom);
        assertTrue(value.find(), regex);
        return value.group(1);
    }

    private static List<Path> pages() throws IOException {
        var pages = new ArrayList<>(files(Path.of("..", "docs"), ".md"));
        pages.addAll(List.of(
                README,
                Path.of("../CHANGELOG.md"),
                Path.of("README.md"),
                Path.of("service/README.md"),
                Path.of("src/main/java/io/kha/examples/temporal/README.md"),
                Path.of("../kha-tests/tested.md"),
                Path.of("../kha-tests/tested-failures.md")));
        return pages;
    }

    private static List<Path> files(Path folder, String end) throws IOException {
        try (var files = Files.walk(folder)) {
            return files.filter(f -> f.toString().endsWith(end)).toList();
        }
    }

    /** As GitHub makes it of a heading. */
    private static String anchor(String heading) {
        return heading.replaceFirst("^#+ ", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N} _-]", "")
                .replace(' ', '-');
    }

    private static List<String> blocks(String markdown, String language) {
        var blocks = new ArrayList<String>();
        var parts = markdown.split("```" + language + "\n");
        for (int i = 1; i < parts.length; i++) {
            blocks.add(parts[i].substring(0, parts[i].indexOf("```")));
        }
        return blocks;
    }

    private static List<String> regions(String program) {
        return REGION.matcher(program)
                .results()
                .map(m -> m.group(2).stripTrailing().stripIndent() + "\n")
                .toList();
    }
}
