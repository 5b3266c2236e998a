package io.kha.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Host;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Somebody with a new home folder, the commands kha and kubectl, and hosts without a container runtime. The lab's site and registry stand
 * in for the Internet. {@code KHA_LAB_LAUNCHER} has what follows {@code java} to start kha, such as {@code -jar /path/kha.jar}.
 */
final class Newcomer {
    private final Lab lab = Lab.ofThisProcess();
    private final LabScript script = new LabScript();
    private final Map<String, String> site = new HashMap<>();
    private final Path home;

    Newcomer(Path home, String... releases) throws IOException {
        this.home = home;
        Files.createDirectories(home.resolve(".ssh"));
        Files.copy(Path.of(lab.get("LAB_KEY")), home.resolve(".ssh/id_ed25519"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.copy(Path.of(lab.get("LAB_KNOWN_HOSTS")), home.resolve(".ssh/known_hosts"));
        var bin = Files.createDirectories(home.resolve("bin"));
        Files.createSymbolicLink(bin.resolve("kubectl"), Path.of(lab.get("LAB_PROGRAMS"), "kubectl"));
        Files.writeString(
                bin.resolve("kha"),
                "#!/bin/sh\nexec java -Duser.home=\"$HOME\" " + lab.get("KHA_LAB_LAUNCHER") + " \"$@\"\n");
        Files.setPosixFilePermissions(bin.resolve("kha"), PosixFilePermissions.fromString("rwx------"));

        script.fillSite(releases);
        script.site("on").lines().filter(line -> line.startsWith("LAB_")).forEach(line -> {
            var pair = line.split("=", 2);
            site.put(pair[0], pair[1].replace("'", ""));
        });
        script.strip();
        for (var host : hosts()) {
            assertEquals("", script.ssh(host, "command -v containerd runc ctr dockerd kubelet etcd || true"), host);
        }
    }

    /** The lab's names of its hosts. */
    List<String> hosts() {
        return lab.cluster().hosts().stream().map(Host::name).toList();
    }

    /** A value that {@code lab site on} has printed. */
    String site(String name) {
        return Objects.requireNonNull(site.get(name), name);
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

    /** The three lines that a definition needs only because it runs in the lab. */
    String labsLines() throws IOException {
        return labsMirrors() + LABS_KERNEL;
    }

    String labsMirrors() throws IOException {
        return "downloads: {mirror: \"%s\", %s}\n".formatted(site("LAB_SITE"), labsBuilds()) + labsRegistry();
    }

    /** The hosts cannot reach the real registries. */
    String labsRegistry() {
        return "images: {mirror: {registry.k8s.io: \"%1$s\", docker.io: \"%1$s\", ghcr.io: \"%1$s\"}}\n"
                .formatted(site("LAB_REGISTRY"));
    }

    /** The site has other builds than the projects' own. Files whose digests kha has not pinned are checked by the site's checksum files. */
    String labsBuilds() throws IOException {
        var digests = new ArrayList<String>();
        try (var pinned =
                Objects.requireNonNull(Cluster.class.getResourceAsStream("internal/releases/pinned.sha256"))) {
            for (var line : new String(pinned.readAllBytes(), StandardCharsets.UTF_8).split("\n")) {
                var name = line.substring(line.lastIndexOf(' ') + 1);
                var file = Path.of(site("LAB_SITE_FILES"), name);
                if (!line.startsWith("#") && Files.isRegularFile(file)) {
                    digests.add(name + ": \""
                            + Command.run(List.of("sha256sum", file.toString()))
                                    .orFail("sha256sum")
                                    .substring(0, 64) + "\"");
                }
            }
        }
        return "versions: {%s}, digests: {%s}".formatted(site("LAB_SITE_VERSIONS"), String.join(", ", digests));
    }

    /** The hosts share the kernel of one small machine, as the lab's README says. */
    static final String LABS_KERNEL = "kubeadm: {ignorePreflight: [SystemVerification, Swap, Mem, NumCPU], "
            + "kubelet: {failSwapOn: false}, kubeProxy: {conntrack: {maxPerCore: 0, min: 0}}}\n";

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
                        + script.ssh(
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
        var containerd = site("LAB_SITE_VERSIONS").replaceFirst(".*containerd: ([\\d.]+).*", "containerd://$1");
        for (var node : nodes) {
            assertTrue(node.contains(" Ready ") && node.contains(" v" + version) && node.contains(containerd), node);
        }
        for (var host : hosts()) {
            assertEquals(
                    "/usr/local/bin/containerd\n/usr/local/sbin/runc",
                    script.ssh(host, "command -v containerd runc"),
                    host);
        }
    }

    /** Every host has pulled from the registry. */
    void usedRegistry() throws IOException {
        var pulls = Files.readAllLines(Path.of(lab.get("LAB_STATE"), "registry.log"));
        for (var host : lab.cluster().hosts()) {
            assertTrue(
                    pulls.stream()
                            .anyMatch(line ->
                                    line.startsWith(host.address() + " ") && line.contains("/v2/kube-proxy/blobs/")),
                    host + " has not pulled kube-proxy");
        }
    }

    /** The same, and kha has asked the site for checksum files, also for that of an external etcd. */
    void usedSiteAndRegistry() throws IOException {
        usedRegistry();
        var asked = Files.readString(Path.of(lab.get("LAB_STATE"), "site.log"));
        for (var file : List.of("/kubelet", "/SHA256SUMS", ".tar.gz.sha256sum", "/runc.sha256sum")) {
            assertTrue(asked.contains(file), () -> file + " is not in " + asked);
        }
    }
}
