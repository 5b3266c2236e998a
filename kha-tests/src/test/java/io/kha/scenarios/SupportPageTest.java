package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Addons;
import io.kha.Backup;
import io.kha.Binaries;
import io.kha.Chart;
import io.kha.CloudProvider;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.ContainerRuntime;
import io.kha.DualStack;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Gate;
import io.kha.Hardening;
import io.kha.Host;
import io.kha.Hosts;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Kubeadm;
import io.kha.Manifests;
import io.kha.Oidc;
import io.kha.Plan;
import io.kha.Pool;
import io.kha.Programs;
import io.kha.Rotation;
import io.kha.Secret;
import io.kha.ServiceProxy;
import io.kha.SnapshotTimer;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The parts and tests that kha-tests/tested.md names exist, and kha refuses what that page calls refused. */
class SupportPageTest {
    private static final Path ROOT = Path.of("..");
    private static final List<Host> HOSTS = Hosts.range("10.0.0.1", 2);
    private static final Programs PACKAGES = Programs.apt(a -> a.uri("https://packages.example.org/k8s"));
    private static final Etcd EXISTING = OutsideEtcd.at(HOSTS.subList(1, 2));
    private static final String PODS = "10.244.0.0/16";
    private static final int RECENT = 35;

    private final Map<Cluster, Kha> running = new HashMap<>();

    @TempDir
    Path folder;

    /** A row's cells by their columns' headings, without the remarks in parentheses. */
    private record Row(String name, Map<String, String> cells, String since, List<String> shownBy) {}

    /** A way to ask for a row, and what kha's refusal of it has to match. */
    private record Request(String refusal, Consumer<Cluster> ask) {}

    @AfterEach
    void close() {
        running.values().forEach(Kha::close);
    }

    private static List<Row> rows() throws IOException {
        var rows = new ArrayList<Row>();
        for (var block : Files.readString(ROOT.resolve("kha-tests/tested.md")).split("\n\n", -1)) {
            var lines = block.lines()
                    .map(line -> List.of(line.replaceAll("\\(.*?\\)|\\*\\*", "").split(" *\\| *", -1)))
                    .toList();
            if (block.startsWith("|") && lines.getFirst().contains("shown by")) {
                lines.stream().skip(2).forEach(line -> rows.add(row(lines.getFirst(), line)));
            }
        }
        assertFalse(rows.isEmpty());
        return rows;
    }

    private static Row row(List<String> headings, List<String> line) {
        assertEquals(headings.size(), line.size(), line::toString);
        var cells = new LinkedHashMap<String, String>();
        for (int i = 2; i < line.size() - 1; i++) {
            cells.put(headings.get(i), line.get(i));
        }
        var since = cells.getOrDefault("since", "");
        var names = Pattern.compile("`([^`]+)`").matcher(cells.get("shown by")).results();
        cells.keySet().removeAll(List.of("since", "shown by"));
        return new Row(
                line.get(1), cells, since, names.map(name -> name.group(1)).toList());
    }

    /** "real" for each part of the proof that builds hosts, and "simulated" for each test that the build runs. */
    private static Map<String, String> evidence() throws IOException {
        var kinds = new HashMap<String, String>();
        Pattern.compile(
                        "(?m)^  \"\\$1\" (\\S+) \\d+ \".*?\".* (life|newest_upgrade|hosts|upgrades|quickstart|released|conformance|built_by|three_masters|real_cilium)\\b")
                .matcher(Files.readString(ROOT.resolve("kha-tests/proof/parts.sh")))
                .results()
                .forEach(part -> kinds.put(part.group(1), "real"));
        for (var module : List.of("kha-core", "kha-k8s", "kha-examples", "kha-tests")) {
            try (var files = Files.walk(ROOT.resolve(module).resolve("src/test/java"))) {
                for (var file :
                        files.filter(f -> f.toString().endsWith("Test.java")).toList()) {
                    if (!Files.readString(file).replace("@Tag(\"slow\")", "").contains("\n@Tag(")) {
                        kinds.put(file.getFileName().toString().replace(".java", ""), "simulated");
                    }
                }
            }
        }
        return kinds;
    }

    @Test
    void eachCellThatWasTriedNamesAPartOrATestOfItsKind() throws IOException {
        var evidence = evidence();
        assertAll(rows().stream()
                .map(row -> () -> assertEquals(
                        row.cells().values().stream()
                                .filter(cell -> !cell.matches("refused|not tried|-"))
                                // Hosts that imitate RHEL are hosts of the lab too.
                                .map(cell -> cell.equals("imitated") ? "real" : cell)
                                .toList(),
                        row.shownBy().stream()
                                .map(name -> evidence.getOrDefault(name, "there is no " + name))
                                .toList(),
                        row.name())));
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void whatIsCalledRefusedIsRefused() throws IOException {
        var checks = new ArrayList<Executable>();
        for (var row : rows()) {
            row.cells().forEach((column, cell) -> {
                if (cell.equals("refused")) {
                    var layout = row.name().endsWith("from binaries") ? "binaries" : "external";
                    checks.add(() -> isRefused(
                            row.name(),
                            column.contains(" to ")
                                    ? cluster(layout, Integer.parseInt(column.replaceFirst(".*\\.", "")))
                                    : cluster(column, RECENT)));
                }
            });
            if (!row.since().isEmpty()) {
                checks.add(() -> beginsWith(row));
            }
        }
        for (var layout : List.of("stacked", "existing")) {
            checks.add(() -> assertTrue(refusal(() -> cluster(layout, 21)).contains("1.22 or later"), layout));
        }
        checks.add(() -> assertTrue(refusal(() -> cluster("external", 6)).contains("not supported")));
        checks.add(() -> isRefused("Docker", cluster("external", 24)));
        assertAll(checks);
    }

    private void beginsWith(Row row) {
        int first = Integer.parseInt(row.since().replaceAll("^1\\.| \\*$", ""));
        var ask = request(row.name()).ask();
        isRefused(row.name(), cluster("external", first - 1));
        assertEquals("", refusal(() -> ask.accept(cluster("external", first))), row.name());
        if (row.since().endsWith("*")) {
            assertEquals("", refusal(() -> ask.accept(cluster("binaries", first - 1))), row.name());
        } else {
            isRefused(row.name(), cluster("binaries", first - 1));
        }
    }

    private void isRefused(String name, Cluster cluster) {
        var request = request(name);
        var said = refusal(() -> request.ask().accept(cluster));
        assertTrue(
                Pattern.compile(request.refusal()).matcher(said).find(),
                () -> name + " with " + cluster.kubernetes() + ", " + cluster.etcd() + ", " + cluster.binaries() + ": "
                        + (said.isEmpty() ? "it is not refused" : said));
    }

    /** Empty if kha accepts it. */
    private static String refusal(Runnable ask) {
        try {
            ask.run();
            return "";
        } catch (KhaException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private Request request(String row) {
        var backup = Backup.at(folder.resolve("backup"));
        var notKhas = "restores an existing etcd";
        return switch (row) {
            case "adopt" -> new Request("kubeadm", c -> on(c).adopt(HOSTS.get(0)));
            case "upgrade Kubernetes", "upgrade from binaries" ->
                new Request("upgrades clusters from 1.15", c -> change(c, b -> b.kubernetes(next(c))));
            case "migrate from Docker to containerd", "containerd" ->
                defining("with Docker only", b -> b.runtime(ContainerRuntime.containerd()));
            case "hold workers at their version" ->
                defining("1.25 or later", b -> b.maintenance(m -> m.holdWorkers(true)));
            case "Docker" -> defining("no dockershim", b -> b.runtime(ContainerRuntime.docker()));
            case "change settings" ->
                changing(
                        "kha does not change them",
                        b -> b.kubeadm(k -> k.extraArgs(Kubeadm.Component.SCHEDULER, Map.of("v", "2"))));
            case "encrypt Secrets" ->
                defining("1\\.15", b -> b.kubeadm(k -> k.encryptionKeys(Secret.of("A".repeat(43) + "="))));
            case "move the endpoint" ->
                changing("endpoint|controlPlaneEndpoint", b -> b.endpoint(Endpoint.vip("10.0.0.81")));
            case "move away from a VIP or node proxies" ->
                changing("endpoint|controlPlaneEndpoint", b -> b.endpoint(Endpoint.existing("10.0.0.81", 6443)));
            case "change networks or ports" ->
                changing(
                        "(?s)(?=.*10\\.245\\.0\\.0)(?=.*10\\.112\\.0\\.0)(?=.*7443)",
                        b -> b.network(Cni.flannel("10.245.0.0/16"))
                                .serviceSubnet("10.112.0.0/16")
                                .kubeadm(k -> k.bindPort(7443)));
            case "join with a join command" ->
                new Request("no kubeadm to join", c -> on(c).joinCommand(c, Duration.ofHours(1)));
            case "update and reboot hosts", "forecast drains" ->
                defining("1\\.15", b -> b.maintenance(m -> m.hostUpdate("first")));
            case "gates between nodes" ->
                defining("1\\.15", b -> b.maintenance(m -> m.beforeDrain(Gate.command("true"))));
            case "a host out for repair" ->
                defining("1\\.15", b -> b.workers("10.0.0.9").outForRepair("10.0.0.9"));
            case "rotate the cluster's CA" -> rotating("from Kubernetes 1.15", Rotation.Key.CLUSTER_CA);
            case "rotate etcd's CA" -> rotating("from Kubernetes 1.15|leave ETCD_CA out", Rotation.Key.ETCD_CA);
            case "rotate service-account keys" -> rotating("from 1.21", Rotation.Key.SERVICE_ACCOUNTS);
            case "back up" -> new Request(notKhas, c -> on(c).backup(c, backup));
            case "restore in place" -> new Request(notKhas, c -> on(c).planRestore(c, backup));
            case "restore onto other hosts" ->
                new Request(notKhas, c -> on(c).planRestore(c.with(b -> b.masters(HOSTS.get(1))), backup));
            case "undo a restore" ->
                new Request(notKhas, c -> {
                    var _ = on(c).planUndoRestore(c);
                });
            case "recover from the last etcd member" ->
                new Request(notKhas, c -> on(c).backup(c, backup, HOSTS.get(0).name()));
            case "external CAs, without their keys" -> new Request("signs the certificates", c -> on(c).requests(c));
            default -> choice(row);
        };
    }

    private Request choice(String row) {
        return switch (row) {
            case "kube-proxy replacement" ->
                defining("1\\.19", b -> b.network(Cni.none(PODS)).serviceProxy(ServiceProxy.none()));
            case "a cloud controller manager" ->
                defining("1\\.15", b -> b.cloudProvider(CloudProvider.external().providerId(name(), "sim://1")));
            case "dual stack" ->
                defining(
                        "1\\.23",
                        b -> b.dualStack(DualStack.of("fd00:10:244::/56", "fd00:10:96::/112")
                                .address(name(), "fd00::1")));
            case "NetworkPolicies beside flannel" ->
                defining("1\\.21", b -> b.network(Cni.flannel(PODS).enforcePolicies(true)));
            case "node pools" -> defining("1\\.15", b -> b.pools(Pool.masters().labels(Map.of("tier", "a"))));
            case "masters that run pods" -> defining("1\\.15", b -> b.mastersRunPods(true));
            case "Helm charts", "a private chart repository" ->
                defining(
                        "no charts",
                        b -> b.addons(Addons.of(Chart.of("shop", "oci://example.org", "shop", "1.0.0"))
                                .helm(Path.of("target", "stand-ins", "kubectl"))));
            case "Cilium" ->
                defining(
                        "no charts",
                        b -> b.network(Cni.cilium("10.244.0.0/16", "1.20.0"))
                                .addons(Addons.none().helm(Path.of("target", "stand-ins", "kubectl"))));
            case "Calico" ->
                defining(
                        "no charts",
                        b -> b.network(Cni.calico("10.244.0.0/16", "3.32.1"))
                                .addons(Addons.none().helm(Path.of("target", "stand-ins", "kubectl"))));
            case "a CNI plugin from several add-ons" ->
                defining(
                        "1\\.16",
                        b -> b.network(Cni.install(
                                "10.244.0.0/16",
                                Manifests.of("net", "{apiVersion: v1, kind: ConfigMap, metadata: {name: net}}"))));
            case "manifests as add-ons" ->
                defining(
                        "1\\.16",
                        b -> b.addons(Addons.of(
                                Manifests.of("map", "{apiVersion: v1, kind: ConfigMap, metadata: {name: map}}"))));
            case "pod security for an add-on" ->
                defining(
                        "1\\.25",
                        b -> b.addons(Addons.of(
                                Manifests.of("map", "{apiVersion: v1, kind: ConfigMap, metadata: {name: map}}")
                                        .podSecurity("baseline"))));
            case "CoreDNS settings" -> defining("1\\.11", b -> b.dns(d -> d.replicas(3)));
            case "OIDC and files" ->
                defining(
                        "1\\.15",
                        b -> b.kubeadm(k ->
                                k.oidc(Oidc.issuer("https://login.example.org").clientId("k"))));
            case "kubeadm's patches" ->
                defining(
                        "patches need kubeadm",
                        b -> b.kubeadm(k -> k.patches(Map.of("kube-scheduler.yaml", "{spec: {priority: 1}}"))));
            case "rehearse a backup" ->
                new Request(
                        "existing etcd|1\\.21",
                        cluster -> on(cluster).rehearse(cluster, Backup.from(InputStream.nullInputStream())));
            case "hardening" -> defining("1\\.25", b -> b.hardening(Hardening.cis()));
            case "kubelets' serving certificates" ->
                defining("1\\.15", b -> b.pki(p -> p.kubeletServingCertificates(true)));
            case "scheduled etcd snapshots" ->
                defining(
                        "cannot schedule snapshots",
                        b -> b.maintenance(m -> m.snapshots(SnapshotTimer.every(Duration.ofHours(1)))));
            case "Kubernetes from apt or dnf packages" -> defining("own packages lack", b -> b.programs(PACKAGES));
            case "downloads" -> defining("1\\.24", b -> b.downloads(d -> d));
            case "an air-gapped bundle" ->
                defining("1\\.24", b -> b.downloads(d -> d.bundle(folder.resolve("bundle"))));
            default -> throw new AssertionError("this test cannot ask for \"" + row + "\": add a case for that row");
        };
    }

    private static Request defining(String refusal, Consumer<Cluster.Builder> change) {
        return new Request(refusal, cluster -> {
            var _ = cluster.with(change);
        });
    }

    private Request changing(String refusal, Consumer<Cluster.Builder> change) {
        return new Request(refusal, cluster -> change(cluster, change));
    }

    private Request rotating(String refusal, Rotation.Key key) {
        return new Request(refusal, cluster -> accept(on(cluster).planRotation(cluster, Rotation.TRUST_BOTH, key)));
    }

    private void change(Cluster cluster, Consumer<Cluster.Builder> change) {
        accept(on(cluster).plan(cluster.with(change)));
    }

    private static void accept(Plan plan) {
        if (!plan.errors().isEmpty()) {
            throw new KhaException(plan.errors().stream().map(Object::toString).collect(Collectors.joining("\n")));
        }
        assertFalse(plan.isEmpty(), "the plan neither refuses it nor does it");
    }

    private static String name() {
        return HOSTS.getFirst().name();
    }

    private static String next(Cluster cluster) {
        return "1." + (cluster.kubernetes().minor() + 1) + ".9";
    }

    /** One master, which is enough for every refusal. */
    private static Cluster cluster(String layout, int minor) {
        return Cluster.of("prod", c -> {
            c.kubernetes("1." + minor + ".9")
                    .masters(HOSTS.getFirst())
                    .endpoint(Endpoint.vip("10.0.0.80"))
                    .network(Cni.flannel(PODS))
                    .programs(PACKAGES);
            switch (layout) {
                case "stacked" -> c.etcd(Etcd.stacked());
                case "existing" -> c.etcd(EXISTING);
                case "binaries" -> c.programs(Built.PROGRAMS).binaries(Binaries.units());
                default -> assertEquals("external", layout);
            }
        });
    }

    /** A controller of hosts that run this cluster. Nothing is applied afterwards, so all requests share them. */
    private Kha on(Cluster cluster) {
        return running.computeIfAbsent(cluster, wanted -> {
            var fleet = SimulatedFleet.of(HOSTS);
            wanted.etcd().existing().ifPresent(_ -> OutsideEtcd.start(fleet, HOSTS.subList(1, 2)));
            var kha = Built.kha(fleet);
            kha.apply(kha.plan(wanted)).orThrow();
            Built.withoutHistory(fleet); // from which any cluster is adopted
            return kha;
        });
    }
}
