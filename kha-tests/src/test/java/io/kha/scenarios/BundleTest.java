package io.kha.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertThrowsExactly;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.kha.Addons;
import io.kha.Binaries;
import io.kha.Bundle;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Definition;
import io.kha.Diagnostic;
import io.kha.DownloadFailedException;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.InterruptedRunException;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Manifests;
import io.kha.Secret;
import io.kha.fixtures.Needs;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.simulation.host.HostParts;
import io.kha.k8s.OpensTunnels;
import io.kha.k8s.PlainServer;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Content;
import io.kha.transport.Engine;
import io.kha.transport.Op;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Bundles are written from servers on loopback, with scripts in the place of kubeadm and Helm, and used on simulated hosts. */
@OpensTunnels
class BundleTest {
    private static final String KUBEADM = """
            [ "$1" = config ] || exit 0
            version=${4#*=} repository=${5#*=}
            for each in apiserver controller-manager scheduler proxy; do echo "$repository/kube-$each:$version"; done
            case $version in v1.33.*) pause=3.10 ;; *) pause=3.10.1 ;; esac
            printf "$repository/%s\\n" coredns:v1.12.7 pause:$pause etcd:3.5.99-0
            """;

    /** A chart's template is its values. */
    private static final String HELM = """
            #!/bin/sh
            case $1 in
            pull)
              [ "$3" = shop ] || { echo "Error: chart \\"$3\\" not found" >&2; exit 1; }
              mkdir -p shop/templates && echo '{apiVersion: v2, name: shop, version: 1.0.0}' >shop/Chart.yaml
              echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: from-the-bundle}}' >shop/templates/map.yaml
              tar -czf "${2#*=}/shop-1.0.0.tgz" shop ;;
            template) ! grep -e fails -e swordfish "${7#*=}" >&2 && cat "${7#*=}" ;;
            esac
            """;

    @TempDir
    Path folder;

    private final AtomicInteger manifestsAsked = new AtomicInteger();
    private ReleaseSite site;
    private AnyImages registry;
    private PlainServer manifests;
    private Path helm;

    @BeforeEach
    void serve() throws IOException {
        site = new ReleaseSite();
        site.kubeadm = KUBEADM;
        registry = new AnyImages();
        var manifest = "{apiVersion: v1, kind: ConfigMap, metadata: {name: probe}, data: {image: \"" + image("probe:2@")
                + registry.digest() + "\"}}";
        manifests = new PlainServer(exchange -> {
            manifestsAsked.incrementAndGet();
            exchange.sendResponseHeaders(200, 0);
            try (var out = exchange.getResponseBody()) {
                out.write(manifest.getBytes(UTF_8));
            }
        });
        helm = Files.writeString(folder.resolve("helm"), HELM);
    }

    @AfterEach
    void close() throws IOException {
        site.close();
        registry.close();
        manifests.close();
    }

    private String image(String name) {
        return registry.name() + "/" + name;
    }

    private Cluster cluster(String version) {
        return Cluster.of(
                "prod",
                c -> c.kubernetes(version)
                        .masters(Host.of("m", "10.0.0.11"))
                        .workers(Host.of("w", "10.0.0.21"))
                        .network(Cni.bridge("10.244.0.0/16"))
                        .images(i -> i.repository(image("k8s")).mirror(registry.name(), "http://" + registry.name()))
                        .downloads(d -> site.serving(d).bundle(folder.resolve(version + ".bundle"))));
    }

    private Chart chart(String name) {
        return Chart.of(name, manifests.client.getBasePath() + "/charts", name, "1.0.0");
    }

    private Manifests manifest(String name) {
        return Manifests.of(name, URI.create(manifests.client.getBasePath() + "/" + name + ".yaml"));
    }

    private Cluster withAddons(String version) {
        var shop = chart("shop").values(Map.of("image", image("shop:1"))).secretValue("key", Secret.of("swordfish"));
        return cluster(version).with(c -> c.addons(Addons.of(shop, manifest("probe"))));
    }

    private static Path file(Cluster cluster) {
        return cluster.downloads().orElseThrow().bundle().orElseThrow();
    }

    private Bundle withoutImages(Cluster cluster) {
        return Bundle.write(cluster, file(cluster), o -> o.withoutImage(image("k8s/*"), "ghcr.io/*"));
    }

    private Kha kha(SimulatedFleet fleet) {
        return Kha.over(fleet, o -> o.executor(Runnable::run).downloadCache(folder.resolve("cache")));
    }

    private static List<Op> operations(SimulatedFleet fleet, String host) {
        var all = new ArrayList<Op>();
        fleet.failAlways(
                point -> point.host().equals(host) && point.op() != null && !all.add(point.op()),
                Fault.exit(1, "never"));
        return all;
    }

    private static void fails(Executable call, String... words) {
        var message = assertThrows(KhaException.class, call).getMessage();
        Stream.of(words).forEach(word -> assertTrue(message.contains(word), message));
    }

    private Map<Path, FileTime> times() throws IOException {
        var times = new TreeMap<Path, FileTime>();
        try (var files = Files.walk(folder)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                times.put(folder.relativize(file), Files.getLastModifiedTime(file));
            }
        }
        return times;
    }

    @Test
    @TakesTurns
    void aClusterIsBuiltFromOneBundle_andUpgradedFromAnother_whileAllServersAreOff() throws IOException {
        Needs.program("skopeo");
        for (var version : List.of("1.33.90", "1.34.90")) {
            var cluster = withAddons(version);
            var bundle = Bundle.write(
                    cluster,
                    file(cluster),
                    o -> o.architectures("arm64", "amd64")
                            .withoutImage(image("k8s/kube-controller*"), image("k8s/kube-scheduler*"))
                            .helm(helm)
                            .downloadCache(folder.resolve("online")));
            assertEquals(List.of(), bundle.warnings());
            assertEquals(bundle.toString(), Bundle.read(file(cluster)).toString());
            assertFalse(bundle.toString().contains("/etcd:"), bundle::toString);
        }
        close();
        manifestsAsked.set(0);

        var first = Definition.parse(
                Definition.toYaml(withAddons("1.33.90"), _ -> Map.of("secret", "key")), _ -> Secret.of("swordfish"));
        var fleet = SimulatedFleet.of(List.of(first.host("m"), first.host("w"), Host.of("new", "10.0.0.22")));
        fleet.realDownloads();
        fleet.registry(image -> image.matches(".*/kube-(controller-manager|scheduler):.*")); // left out of the bundles
        fleet.host("m").machine("aarch64");
        var sent = operations(fleet, "m");
        try (var kha = kha(fleet)) {
            var told = new ArrayList<String>();
            var _ = kha.plan(first, event -> told.add(event.toString()));
            assertTrue(told.contains("unpacking kube-proxy-v1.33.90-arm64.tar from the bundle, 0 MB"), told::toString);
            var _ = kha.plan(first, event -> fail("nothing is left to unpack: " + event));
            Converged.to(kha, first);
            assertTrue(fleet.host("m").text("/usr/bin/kubelet").endsWith("1.33.90/arm64\n"));
            assertTrue(fleet.host("w").text("/usr/local/bin/containerd").endsWith("/amd64\n"));
            assertTrue(fleet.ask("GET", "/api/v1/namespaces/default/configmaps/from-the-bundle", "", "")
                    .found());
            for (var name : List.of("k8s/coredns:v1.12.7", "shop:1", "probe@" + registry.digest())) {
                assertTrue(fleet.host("w").hasImage(Engine.CONTAINERD, image(name)), name);
            }
            assertFalse(fleet.host("w").hasImage(Engine.CONTAINERD, image("k8s/kube-apiserver:v1.33.90")));
            var loaded = sent.stream()
                    .filter(Op.LoadImages.class::isInstance)
                    .map(Op::content)
                    .toList()
                    .toString();
            assertTrue(loaded.contains("kube-proxy-v1.33.90-arm64.tar") && !loaded.contains("amd64"), loaded);

            HostParts.of(fleet.host("w")).containers.removeImage(Engine.CONTAINERD, image("k8s/pause:3.10"));
            var second = withAddons("1.34.90").with(c -> c.workers(first.host("w"), Host.of("new", "10.0.0.22")));
            Converged.to(kha, second);
            assertEquals(
                    1,
                    sent.stream()
                            .filter(op -> op.describe().contains("chart.tgz") && op instanceof Op.WriteFile)
                            .count(),
                    "the release stays");
            assertTrue(fleet.host("w").hasImage(Engine.CONTAINERD, image("k8s/pause:3.10")));
            assertTrue(fleet.host("new").hasImage(Engine.CONTAINERD, image("k8s/kube-proxy:v1.34.90")));

            var before = times();
            fleet.forget();
            try (var later = kha(fleet)) {
                assertTrue(later.plan(second).isUpToDate());
                assertEquals(1, fleet.executions().get("m"));
                assertEquals(before, times(), "nothing is unpacked again");
                Files.delete(file(second));
                assertEquals(List.of(), later.verify(second).findings());
                fails(() -> later.plan(second), "1.34.90.bundle does not exist", "kha bundle");
            }
        }
    }

    @Test
    void aUrlIsAskedOnlyUntilTheBundleExists() throws IOException {
        var cluster = cluster("1.33.90").with(c -> c.addons(Addons.of(manifest("probe"))));
        Bundle.write(cluster, file(cluster), o -> o.withoutImage("*"));
        assertEquals(1, manifestsAsked.get());
        var yaml = Definition.toYaml(cluster);
        assertEquals(cluster, Definition.parse(yaml));
        fails(
                () -> cluster.with(c -> c.network(Cni.manifest(
                        "10.244.0.0/16", URI.create(manifest("other").source())))),
                "lacks this URL");
        var url = manifest("probe").source();
        Definition.parse(yaml.replaceFirst(
                        "(?s)network:.*?10.244.0.0/16\"?",
                        "network: {podSubnet: 10.244.0.0/16, manifest: \"" + url + "\"}")
                + "cloudProvider: {external: {controller: \"" + url + "\"}}\n");
        assertEquals(1, manifestsAsked.get());

        manifests.close();
        Files.delete(file(cluster));
        fails(() -> Definition.parse(yaml), "cannot download", "does not exist, so kha tried to download");
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void aSiteThatIsOverloaded_isAReasonToTryAgain() {
        site.missing = ".*/kubelet";
        var cluster = cluster("1.33.90");
        assertThrowsExactly(KhaException.class, () -> withoutImages(cluster));
        site.refusal = 503;
        assertThrows(DownloadFailedException.class, () -> withoutImages(cluster));
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void whatCannotBeHad_isNamedAtOnce_andLeavesNoFile() throws IOException {
        Needs.program("skopeo");
        var cluster = cluster("1.33.90")
                .with(c -> c.addons(Addons.of(chart("gone")))
                        .downloads(
                                d -> d.digest("dl.k8s.io/release/v1.33.90/bin/linux/amd64/kubelet", "0".repeat(64))));
        var before = times();
        fails(
                () -> Bundle.write(
                        cluster,
                        file(cluster),
                        o -> o.helm(helm).withoutImage(image("k8s/*")).image(image("missing:1"))),
                "amd64/kubelet has the SHA-256",
                "chart \"gone\" not found",
                "cannot pull " + image("missing:1"));
        fails(
                () -> Bundle.write(
                        cluster,
                        file(cluster),
                        o -> o.architectures("x86").image("Not an image").helm(folder)),
                "\"x86\" is not an architecture",
                "is not the name of an image",
                "is not a file");
        fails(() -> Bundle.write(cluster, helm), "exists");
        fails(() -> Bundle.write(cluster, folder.resolve("no/bundle")), "there is no directory");
        assertThrows(
                InterruptedRunException.class,
                () -> Bundle.write(
                        cluster,
                        file(cluster),
                        o -> o.listener(_ -> Thread.currentThread().interrupt())));
        assertTrue(Thread.interrupted());
        site.kubeadm = "exit 126";
        var older = cluster("1.31.90").with(c -> c.downloads(d -> d.version("etcd", "3.5.37")));
        fails(
                () -> Bundle.write(older, file(older), o -> o.withoutImage(image("k8s/pause:3.10"))),
                "only kubeadm knows",
                "coredns");
        assertEquals(before, times());
    }

    @Test
    void whatMayStillNeedARegistry_isAWarning() {
        Needs.program("skopeo");
        var pod = "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: \""
                + image("a") + "\"}]}}";
        var cluster = cluster("1.33.90")
                .with(c -> c.addons(Addons.of(chart("shop").values(Map.of("it", "fails")), Manifests.of("a", pod))));
        var bundle = Bundle.write(cluster, file(cluster), o -> o.helm(helm).withoutImage(image("k8s/*")));
        assertEquals(List.of(image("a:latest")), bundle.images());
        assertEquals(
                List.of("chart shop", image("a:latest")),
                bundle.warnings().stream().map(Diagnostic::where).toList());
    }

    @Test
    void aBundleThatDoesNotFit_isRefusedWithAllThatItLacks() {
        var cluster = cluster("1.33.90");
        withoutImages(cluster);
        var fleet = SimulatedFleet.of(cluster);
        try (var kha = kha(fleet)) {
            var more = cluster.with(c -> c.addons(Addons.of(chart("shop")))
                    .network(Cni.flannel("10.244.0.0/16").image(image("flannel:1")))
                    .downloads(d -> d.digest("dl.k8s.io/release/v1.33.90/bin/linux/amd64/kubelet", "0".repeat(64))));
            fails(
                    () -> kha.plan(more),
                    "lacks helm 4.3.3 for amd64",
                    "not the pinned 000",
                    "lacks the image " + image("flannel:1"),
                    "lacks the chart");
            fails(
                    () -> kha.plan(more.with(c -> c.kubernetes("1.34.90"))),
                    "is for Kubernetes 1.33.90, not 1.34.90",
                    "lacks the chart");
            fails(
                    () -> kha.plan(cluster.with(c -> c.etcd(Etcd.stacked()).images(i -> i.repository(image("other"))))),
                    "lacks Kubernetes' image etcd");
            fleet.realDownloads();
            fleet.host("w").machine("aarch64");
            var errors = kha.plan(cluster).errors().toString();
            assertTrue(errors.contains("the hosts need files for arm64, which the bundle does not have"), errors);
            assertTrue(errors.contains("write it with arm64 in .architectures(..)"), errors);
            assertFalse(errors.contains("{arch}"), errors);
        }
    }

    private Cluster withCalico(String version) throws IOException {
        var release = "github.com/projectcalico/calico/releases/download/v" + version + "/";
        var sums = new StringBuilder();
        for (var name : List.of("tigera-operator", "crd.projectcalico.org.v1")) {
            var chart = ReleaseSite.archive(name + "/", ("name: " + name).getBytes(UTF_8), "Chart.yaml");
            var file = name + "-v" + version + ".tgz";
            site.others.put(release + file, chart);
            sums.append(Content.of(Secret.of(chart)).sha256() + "  " + file + "\n");
        }
        site.others.put(release + "SHA256SUMS", sums.toString().getBytes(UTF_8));
        var calico = Cni.calico("10.244.0.0/16", version)
                .chart(c -> c.values(Map.of("installation", Map.of("registry", registry.name()))));
        return cluster("1.33.90").with(c -> c.network(calico));
    }

    @Test
    void theImagesOfAnUnknownCalicoAreLeftToTheUser() throws IOException {
        var cluster = withCalico("3.99.0");
        var bundle = Bundle.write(cluster, file(cluster), o -> o.helm(helm).withoutImage(image("k8s/*")));
        assertFalse(bundle.toString().contains(image("calico/")), bundle::toString);
        assertEquals(1, bundle.warnings().size(), bundle::toString);
        assertTrue(bundle.toString().contains("Calico's operator starts are not known"), bundle::toString);
    }

    @Test
    void aNetworkByNameBringsItsCharts_andTheImagesThatItsOperatorStarts() throws IOException {
        Needs.program("skopeo");
        var cluster = withCalico("3.32.1");
        var bundle = Bundle.write(
                cluster,
                file(cluster),
                o -> o.helm(helm).withoutImage(image("k8s/*"), image("calico/w*"), image("calico/c*")));
        assertTrue(bundle.toString().contains(image("calico/node:v3.32.1")), bundle::toString);
        assertEquals(List.of(), bundle.warnings());
        close();

        var fleet = SimulatedFleet.of(cluster);
        fleet.realDownloads();
        try (var kha = kha(fleet)) {
            var plan = kha.plan(cluster);
            assertEquals(List.of(), plan.errors());
            assertEquals(
                    List.of("chart/calico-crds", "chart/calico"),
                    plan.steps().stream()
                            .filter(step -> step.id().startsWith("chart/")
                                    && step.ops().toString().contains("chart.tgz"))
                            .map(step -> step.id())
                            .toList());
        }
    }

    @Test
    void theBundleOfAnEarlierKhaStillBuilds() {
        var cluster = cluster("1.33.90").with(c -> c.addons(Addons.of(chart("shop"))));
        var then = cluster.with(c -> c.downloads(
                d -> d.version("containerd", "2.3.4").version("runc", "1.4.3").version("helm", "4.2.0")));
        Bundle.write(then, file(then), o -> o.helm(helm).withoutImage("*"));
        var fleet = SimulatedFleet.of(cluster);
        fleet.realDownloads();
        try (var kha = kha(fleet)) {
            fails(() -> kha.plan(cluster.with(c -> c.downloads(d -> d.version("runc", "1.5.4")))), "lacks runc 1.5.4");
            Converged.to(kha, cluster);
            assertTrue(fleet.host("w").text("/usr/local/bin/containerd").endsWith("2.3.4/amd64\n"));
            assertTrue(fleet.host("w").text("/usr/local/sbin/runc").endsWith("1.4.3/amd64\n"));
            assertTrue(fleet.host("w").text("/var/lib/kha/containerd").contains("runc 1.4.3 "));

            SentContainerdTest.asUbuntu2004(fleet, "w");
            var errors = kha.plan(cluster).errors().toString();
            assertTrue(errors.contains("runc 1.4.3 starts no container") && errors.contains("a new bundle"), errors);
        }
    }

    @Test
    void aProbeAsksForAllEachTime_andShowsNoSecret() {
        Needs.program("skopeo");
        var url = URI.create(manifest("probe").source() + "?token=swordfish");
        var cluster = cluster("1.33.90")
                .with(c -> c.addons(Addons.of(
                                chart("shop").secretValue("key", Secret.of("swordfish")), Manifests.of("probe", url)))
                        .downloads(d -> d.user("kha").password(Secret.of("swordfish"))));
        Consumer<Bundle.Options> options = o -> o.architectures("amd64", "arm64")
                .withoutImage(image("k8s/kube-*"))
                .helm(helm)
                .downloadCache(folder.resolve("cache"));
        var report = Bundle.probe(cluster, options);
        assertEquals(List.of(), report.failures());
        assertEquals(List.of(), report.warnings());
        assertTrue(
                report.found()
                        .containsAll(List.of(
                                "kubelet 1.33.90 for arm64, verified only by its checksum file",
                                "etcd 3.5.37 for amd64, with the pinned digest",
                                "manifest " + manifest("probe").source(),
                                "chart " + chart("shop").repository() + "/shop 1.0.0",
                                "image " + image("probe@" + registry.digest()),
                                "image " + image("k8s/coredns:v1.12.7, ") + registry.digest())),
                report::toString);
        assertFalse((report + report.toJson()).contains("swordfish"));
        assertFalse(Files.exists(file(cluster)) || Files.exists(folder.resolve("cache/images")));

        site.missing = ".*/arm64/kubelet";
        var again = Bundle.probe(cluster, options.andThen(o -> o.withoutImage("*")));
        assertEquals(1, again.failures().size(), again::toString);
        assertFalse(again.passed() || (again + again.toJson()).contains("swordfish"));
    }

    @Test
    void aProbeNamesAllThatIsWrongWithPrograms() {
        var cni = "github.com/containernetworking/plugins/releases/download/v1.9.1/cni-plugins-linux-amd64-v1.9.1.tgz";
        var containerd =
                "github.com/containerd/containerd/releases/download/v2.3.9/containerd-static-2.3.9-linux-amd64.tar.gz";
        var kubelet = "dl.k8s.io/release/v1.33.90/bin/linux/amd64/kubelet";
        site.others.put(cni, ReleaseSite.archive("./", site.file(kubelet), "loopback", "bridge"));
        site.others.put(containerd, ReleaseSite.archive("bin/", site.file(kubelet), "containerd"));
        site.others.put(containerd + ".sha256sum", "1".repeat(64).getBytes(UTF_8));
        site.others.put(kubelet, site.file(kubelet.replace("amd64", "arm64")));
        site.missing = ".*/(kubectl|SHA256SUMS)";
        var cluster = cluster("1.33.90");
        var report = Bundle.probe(cluster, o -> o.withoutImage("*"));
        Stream.of(
                        "has no binary host-local, portmap",
                        "has no binary bin/containerd-shim-runc-v2, bin/ctr",
                        "kubelet contains a binary for aarch64, not for x86_64",
                        "amd64/kubectl")
                .forEach(words -> assertTrue(report.failures().toString().contains(words), report::toString));
        assertEquals(4, report.failures().size(), report::toString);
        assertEquals(
                "[checksum-mismatch, download-refused, download-refused, invalid-file, invalid-file, invalid-file]",
                report.diagnostics().stream()
                        .map(it -> it.code().id())
                        .sorted()
                        .toList()
                        .toString());
        assertEquals(
                List.of("etcd 3.5.37 for amd64", "downloads.digests"),
                report.warnings().stream().map(Diagnostic::where).toList());

        // kha has pinned the real kubelet of this release.
        site.missing = ".*/kubectl.*";
        var pinned = Bundle.probe(cluster("1.34.3"), o -> o.withoutImage("*")).toString();
        assertTrue(pinned.contains("amd64/kubelet, but kha has pinned 0e759f40"), pinned);
        assertTrue(pinned.contains("amd64/kubectl: ") && !pinned.contains("kubectl.sha256"), pinned);
        assertTrue(pinned.contains("but the pinned one is 0e759f40"), pinned);
        fails(() -> Bundle.probe(cluster, o -> o.architectures("x86")), "nothing was tried", "not an architecture");
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void aProbeNamesAllImagesThatAreMissing() {
        Needs.program("skopeo");
        var cluster = cluster("1.33.90").with(c -> c.addons(Addons.of(chart("gone"))));
        var report = Bundle.probe(
                cluster, o -> o.helm(helm).withoutImage(image("k8s/*")).image(image("missing:1"), image("there:1")));
        assertEquals(2, report.failures().size(), report::toString);
        Stream.of("chart \"gone\" not found", "the registry has no such image", "image " + image("there:1, "))
                .forEach(words -> assertTrue(report.toString().contains(words), report::toString));
    }

    @Test
    void thePackagesAreThoseThatTheStepsInstall() {
        var cluster = cluster("1.33.90").with(c -> c.binaries(Binaries.units()).endpoint(Endpoint.vip("10.0.0.10")));
        var packages = withoutImages(cluster).packages();
        for (var family : packages.keySet()) {
            var fleet = SimulatedFleet.of(cluster);
            fleet.hosts().forEach(host -> host.write("/etc/os-release", "ID=" + family + "\nVERSION_ID=12\n"));
            var installed = new TreeSet<String>();
            var done = operations(fleet, "m");
            try (var kha = kha(fleet)) {
                kha.apply(kha.plan(cluster)).orThrow();
            }
            done.stream()
                    .filter(Op.Install.class::isInstance)
                    .forEach(op -> installed.addAll(((Op.Install) op).versions().keySet()));
            assertTrue(installed.contains("keepalived"));
            var listed = packages.get(family);
            assertTrue(listed.keySet().containsAll(installed), installed + " of " + listed);
            listed.forEach((name, condition) -> assertTrue(
                    !condition.isEmpty() || fleet.host("m").installed(name).installed(), name));
        }
    }
}
