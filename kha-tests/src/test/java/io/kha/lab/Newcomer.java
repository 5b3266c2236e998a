package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Host;
import io.kha.examples.Lab;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Somebody with a new home folder, the commands kha and kubectl, and hosts without a container runtime. The lab's site and registry stand
 * in for the Internet. {@code KHA_LAB_LAUNCHER} has what follows {@code java} to start kha, such as {@code -jar /path/kha.jar}.
 */
final class Newcomer {
    private final Lab lab = Lab.ofThisProcess();
    private final LabScript script = new LabScript();
    final LabSite site;
    private final Path home;

    Newcomer(Path home, String... releases) throws IOException {
        this(home, new LabSite(releases));
    }

    Newcomer(Path home, LabSite site) throws IOException {
        this.home = home;
        this.site = site;
        if (!Files.exists(home.resolve(".ssh"))) {
            setUpHome();
        }
    }

    private void setUpHome() throws IOException {
        Files.createDirectories(home.resolve(".ssh"));
        Files.copy(Path.of(lab.get("LAB_KEY")), home.resolve(".ssh/id_ed25519"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.createSymbolicLink(home.resolve(".ssh/known_hosts"), Path.of(lab.get("LAB_KNOWN_HOSTS")));
        var bin = Files.createDirectories(home.resolve("bin"));
        Files.createSymbolicLink(bin.resolve("kubectl"), Path.of(lab.get("LAB_PROGRAMS"), "kubectl"));
        Files.writeString(
                bin.resolve("kha"),
                "#!/bin/sh\nexec java -Duser.home=\"$HOME\" " + lab.get("KHA_LAB_LAUNCHER") + " \"$@\"\n");
        Files.setPosixFilePermissions(bin.resolve("kha"), PosixFilePermissions.fromString("rwx------"));
    }

    /** The lab's names of its hosts. */
    List<String> hosts() {
        return lab.cluster().hosts().stream().map(Host::name).toList();
    }

    /** A definition for the lab's hosts, with only the keys that are required, and an endpoint. */
    String definition(String version) {
        return """
                name: prod
                kubernetes: %s
                masters: [%s]
                workers: [%s]
                endpoint: {vip: %s}
                network: {bridge: 10.244.0.0/16}
                """.formatted(
                        version,
                        lab.get("LAB_MASTERS").replace(" ", ", "),
                        lab.get("LAB_WORKERS").replace(" ", ", "),
                        lab.get("LAB_VIP"));
    }

    /** Writes the file of {@code kha init} with the lab's addresses, this version, and further lines. */
    void inits(String version, String lines) throws IOException, InterruptedException {
        types("rm -f cluster.yaml; kha init");
        write("cluster.yaml", Files.readString(home.resolve("cluster.yaml")) + lines);
        defines("masters", "[" + lab.get("LAB_MASTERS").replace(" ", ", ") + "]");
        defines("workers", "[" + lab.get("LAB_WORKERS").replace(" ", ", ") + "]");
        defines("kubernetes", version);
    }

    /** Replaces the value of a key that has a line of its own in {@code cluster.yaml}. */
    void defines(String key, String value) throws IOException {
        var file = home.resolve("cluster.yaml");
        Files.writeString(file, Files.readString(file).replaceFirst("(?m)^" + key + ": .*", key + ": " + value));
    }

    void write(String name, String text) throws IOException {
        System.out.println("--- " + name + "\n" + text);
        Files.writeString(home.resolve(name), text);
    }

    /** Runs a command line in the home folder, answers its question with yes, and returns what it printed. It must succeed. */
    String types(String line) throws IOException, InterruptedException {
        System.out.println("$ " + line);
        var begun = System.nanoTime();
        var builder = new ProcessBuilder("bash", "-eo", "pipefail", "-c", line)
                .directory(home.toFile())
                .redirectInput(
                        Files.writeString(home.resolve(".typed"), "yes\n").toFile())
                .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of(
                        "HOME",
                        home.toString(),
                        "PATH",
                        home.resolve("bin") + ":" + lab.get("PATH"),
                        "LANG",
                        "C.UTF-8"));
        var process = builder.start();
        var said = new StringBuilder();
        try (var out = process.inputReader(StandardCharsets.UTF_8)) {
            out.lines().forEach(each -> {
                System.out.println(each);
                said.append(each).append('\n');
            });
        }
        var exit = process.waitFor();
        System.out.printf("    exit %d after %.0f s%n", exit, (System.nanoTime() - begun) / 1e9);
        assertEquals(0, exit, () -> line + "\n" + logs());
        return said.toString();
    }

    private String logs() {
        return hosts().stream()
                .map(host -> "--- " + host + "\n"
                        + script.attempt(
                                host,
                                "for unit in containerd kubelet; do journalctl -u $unit -o cat | grep -E 'level=(error|fatal)|^[EF][0-9]|ailed'"
                                        + " | tail -n 12 | cut -c1-500; done; ctr -n k8s.io images ls -q; true"))
                .collect(Collectors.joining("\n"));
    }

    /** The cluster is healthy, nothing is left to do, and all nodes run this release on the site's containerd and runc. */
    void hasCluster(String version) throws IOException, InterruptedException {
        types("for try in 1 2 3 4 5; do kha verify && exit; sleep 10; done; exit 1");
        types("kha plan");
        types("kha kubeconfig checked.conf");
        var nodes = types("kubectl --kubeconfig checked.conf get nodes -o wide --no-headers")
                .lines()
                .toList();
        assertEquals(hosts().size(), nodes.size());
        var containerd = site.get("LAB_SITE_VERSIONS").replaceFirst(".*containerd: ([\\d.]+).*", "containerd://$1");
        for (var node : nodes) {
            assertTrue(node.contains(" Ready ") && node.contains(" v" + version) && node.contains(containerd), node);
        }
        site.hostsHaveItsRuntime();
    }
}
