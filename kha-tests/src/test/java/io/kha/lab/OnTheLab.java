package io.kha.lab;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Progress;
import io.kha.Timeline;
import io.kha.Version;
import io.kha.examples.Lab;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;

/**
 * A test on the lab's hosts, which {@code bin/lab-tests} runs. Its program must be in the lab's network and have the variables that
 * {@code lab env} prints.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class OnTheLab {
    /** Short, because tests switch hosts off to make an apply fail. */
    static final Duration RECONNECT = Duration.ofSeconds(5);

    final Lab lab = Lab.ofThisProcess();
    final LabScript script = new LabScript();
    final Cluster cluster = lab.inLayout();
    final boolean binaries = cluster.binaries().isPresent();
    final Timeline timeline = Timeline.create();
    Kha kha;
    private Path folder;

    @BeforeAll
    void open() throws IOException {
        kha = Kha.over(lab.ssh(), o -> o.listener(timeline).reconnectTimeout(RECONNECT));
        folder = Files.createTempDirectory(
                "kha-lab", PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    @AfterAll
    void close() throws IOException {
        kha.close();
        try (var files = Files.list(folder)) {
            for (var file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(folder);
    }

    /** A file of this test's own, in a folder for its user only. */
    Path file(String name) {
        return folder.resolve(name);
    }

    /** This lab with the programs, images and packages of another release, which its cache must have. */
    static Lab labAt(Version version) {
        return Lab.ofThisProcess().at(version);
    }

    /** Brings the cluster to where it should be, from wherever it is. */
    void apply() {
        kha.apply(confirmed(kha.plan(cluster)), Progress.console()).orThrow();
    }

    /** Brings it there, and waits until all of it is well. */
    void built() {
        apply();
        clean("healthy", Duration.ofMinutes(3));
    }

    /** Applies a definition once; then all is well, and nothing is left to do. */
    void become(Cluster wanted) {
        var plan = kha.plan(wanted);
        System.out.print(plan.summary());
        var begun = System.nanoTime();
        kha.apply(confirmed(plan), Progress.console()).orThrow();
        System.out.printf(
                "    applied in %.0f s, estimated %d s%n",
                (System.nanoTime() - begun) / 1e9, plan.estimate().orElseThrow().toSeconds());
        clean(wanted, "healthy", Duration.ofMinutes(3));
        var second = kha.plan(wanted);
        assertTrue(second.isEmpty() && second.errors().isEmpty(), second::diff);
    }

    /**
     * Lets etcd's alarm stand as a real one does. The leaders of the controller-manager and the scheduler cannot renew their leases, end
     * after ten seconds and start again. The API cannot tell when that is over, because it takes no writes.
     */
    static void letTheAlarmStand() {
        pause(Duration.ofMinutes(1));
    }

    /** Waits until verify has nothing to say, except that an etcd of two members needs a third. */
    void clean(String what, Duration limit) {
        clean(cluster, what, limit);
    }

    void clean(Cluster defined, String what, Duration limit) {
        eventually(what, limit, () -> {
            var findings = kha.verify(defined).findings().stream()
                    .filter(it ->
                            defined.etcdMembers().size() != 2 || !it.what().startsWith("etcd has two members"))
                    .toList();
            return findings.isEmpty() ? "" : findings.toString();
        });
    }

    List<Diagnostic> findings() {
        return kha.verify(cluster).findings();
    }

    /** Waits until verify has such a finding; says how long that took. */
    Diagnostic found(String what, Duration limit, Predicate<Diagnostic> wanted) {
        var found = new ArrayList<Diagnostic>();
        eventually(what, limit, () -> {
            var findings = findings();
            findings.stream().filter(wanted).forEach(found::add);
            return found.isEmpty() ? "verify has only " + findings : "";
        });
        System.out.println("    " + found.getFirst());
        assertTrue(!found.getFirst().remedy().isBlank(), "it has no remedy: " + found.getFirst());
        return found.getFirst();
    }

    /** Waits until nothing is missing any more; what is missing is the last answer when it fails. */
    Duration eventually(String what, Duration limit, Supplier<String> missing) {
        var begun = System.nanoTime();
        while (true) {
            var last = missing.get();
            var took = Duration.ofNanos(System.nanoTime() - begun);
            if (last.isEmpty()) {
                System.out.printf("    %s after %.1f s%n", what, took.toMillis() / 1000.0);
                return took;
            }
            assertTrue(took.compareTo(limit) < 0, what + ": not within " + limit.toSeconds() + " s: " + last);
            pause(Duration.ofMillis(500));
        }
    }

    /** Numbers that have nothing to do with those of the seed beside it. */
    static Random random(long seed) {
        return new Random(new SplittableRandom(seed).nextLong());
    }

    static void pause(Duration time) {
        try {
            Thread.sleep(time.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Asks with kubectl and the kubeconfig that kha gives out, through the VIP. */
    Command kubectl(String... arguments) {
        return kubectl(arguments, "");
    }

    Command kubectl(String[] arguments, String input) {
        var argv = new ArrayList<>(List.of(lab.get("LAB_PROGRAMS") + "/kubectl", "--kubeconfig", kubeconfig()));
        if (lab.version().atLeast(1, 8)) {
            argv.add("--cache-dir="
                    + Path.of(lab.get("LAB_STATE"), "kubectl")); // earlier labs had other APIs at this address
        }
        argv.addAll(List.of(arguments));
        return Command.run(argv, input);
    }

    /**
     * What it answers, asked again where the apiserver has lost etcd under the request: its connection to a member that lost power breaks
     * at the first request over it once the member is back, and that one fails. Clients of Kubernetes ask again.
     */
    String persistently(String... arguments) {
        for (int turn = 1; ; turn++) {
            var answer = kubectl(arguments);
            if (answer.ok() || turn == 10 || !answer.out().contains("code = Unavailable")) {
                return answer.orFail("kubectl " + arguments[0]);
            }
            System.out.println("    asked again: " + answer.out().strip());
            pause(Duration.ofSeconds(1));
        }
    }

    private String kubeconfig() {
        var file = file("admin.conf");
        try {
            if (!Files.exists(file)) {
                Files.write(file, kha.access(cluster).kubeconfig().reveal());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file.toString();
    }

    List<String> masters() {
        return cluster.masters().stream().map(Host::name).toList();
    }

    /** The masters that have the VIP. */
    List<String> holders() {
        return holders(masters());
    }

    List<String> holders(List<String> among) {
        return among.stream()
                .filter(m -> script.ssh(m, "ip -o addr show dev " + lab.get("LAB_INTERFACE"))
                        .contains(" " + lab.get("LAB_VIP") + "/"))
                .toList();
    }

    /** The one master that has the VIP. */
    String holder() {
        var holders = new ArrayList<String>();
        eventually("the VIP is on one master", Duration.ofSeconds(20), () -> {
            holders.clear();
            holders.addAll(holders());
            return holders.size() == 1 ? "" : "it is on " + holders;
        });
        return holders.getFirst();
    }

    boolean docker() {
        return lab.get("LAB_RUNTIME").equals("docker");
    }

    /** CoreDNS' health, asked from each master through the pod network. Pods that dns/spread has replaced may still be terminating. */
    String unreached() {
        var addresses = kubectl(
                        "-n",
                        "kube-system",
                        "get",
                        "pods",
                        "-l",
                        "k8s-app=kube-dns",
                        "-o",
                        "go-template={{range .items}}{{if not .metadata.deletionTimestamp}}{{.status.podIP}} {{end}}{{end}}")
                .orFail("kubectl get pods")
                .strip()
                .split(" ");
        assertEquals(2, addresses.length, String.join(" ", addresses));
        for (var address : addresses) {
            for (var master : masters()) {
                var asked = "timeout 5 bash -c 'exec 3<>/dev/tcp/" + address
                        + "/8080 && printf \"GET /health HTTP/1.0\\r\\n\\r\\n\" >&3 && head -1 <&3' 2>&1 || true";
                var answer = script.ssh(master, asked);
                if (!answer.contains("200 OK")) {
                    return address + " from " + master + ": " + answer;
                }
            }
        }
        return "";
    }

    /** Checks that nothing of a cluster is on a host, in other ways than the reset's own scan. */
    void isBare(String host) {
        assertEquals(
                "",
                script.ssh(
                                host,
                                "find /etc/kubernetes /etc/kha /var/lib/etcd /var/lib/kubelet /etc/cni -type f 2>/dev/null;"
                                        + " grep -rlF -e 192.168.60.80 -e "
                                        + (host.equals("master-1") ? "master-2" : "master-1")
                                        + " /etc /var/lib/kha /usr/local/sbin; ps -eo comm | grep -E 'kube|etcd|nginx|keepalived|pause|coredns|flannel';"
                                        + " ip route | grep 10.24; nft list ruleset 2>/dev/null | grep -iE 'kube|10.24'; ip -o link | grep -E 'cni|veth'; true")
                        .strip(),
                host);
    }

    /** Lets everybody read what {@link Load#onApi} asks for. kubeadm does that by itself. */
    void publishClusterInfo() {
        if (binaries) {
            persistently("-n", "kube-public", "create", "configmap", "cluster-info");
            persistently(
                    "-n",
                    "kube-public",
                    "create",
                    "rolebinding",
                    "everybody",
                    "--clusterrole=view",
                    "--user=system:anonymous");
        }
    }
}
