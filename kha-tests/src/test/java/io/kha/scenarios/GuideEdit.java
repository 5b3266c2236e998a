package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.internal.pki.LeafCheck;
import io.kha.internal.pki.LeafRequest;
import io.kha.internal.pki.Profile;
import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.Trust;
import io.kha.internal.simulation.objects.Merges;
import io.kha.internal.util.Lists;
import io.kha.testing.SimulatedHost;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A change that public guides have people make to a cluster of kubeadm. Whether it holds is read from a simulated host.
 *
 * @param excuse what a plan has to say before a host may lack it; empty if kha has to keep it
 */
record GuideEdit(
        String name, Scope scope, String excuse, Consumer<SimulatedHost> make, Predicate<SimulatedHost> holds) {

    /** The hosts that get the edit, and whose later siblings need it too. */
    enum Scope {
        MASTERS,
        NODES,
        /** Only w1. */
        ONE_WORKER
    }

    private static final String APISERVER = "kube-apiserver";
    private static final String MANAGER = "kube-controller-manager";
    private static final String SCHEDULER = "kube-scheduler";
    private static final String MAPS = "/api/v1/namespaces/kube-system/configmaps/";
    private static final String EXTRA_ARGS = "/etc/default/kubelet";
    private static final String CONTAINERD = "/etc/containerd/config.toml";
    private static final String CRI = "[plugins.\"io.containerd.grpc.v1.cri\"";

    /** Any of them can be combined. */
    static final List<GuideEdit> ALL = List.of(
            flag("oidc", APISERVER, "--oidc-issuer-url=https://login.example.org")
                    .and(flag("", APISERVER, "--oidc-client-id=k8s")),
            flag("admission", APISERVER, "--enable-admission-plugins=NodeRestriction,AlwaysPullImages"),
            flag("node-ports", APISERVER, "--service-node-port-range=20000-40000"),
            flag("manager-metrics", MANAGER, "--bind-address=0.0.0.0"),
            flag("pod-gc", MANAGER, "--terminated-pod-gc-threshold=100"),
            flag("scheduler-metrics", SCHEDULER, "--bind-address=0.0.0.0"),
            flag("etcd-quota", "etcd", "--quota-backend-bytes=4294967296"),
            flag("etcd-metrics", "etcd", "--listen-metrics-urls=http://127.0.0.1:2381,http://OWN:2381"),
            file(
                            "audit",
                            APISERVER,
                            "--audit-policy-file",
                            "/etc/kubernetes/audit-policy.yaml",
                            "{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata}]}\n")
                    .and(flag("", APISERVER, "--audit-log-path=/var/log/kubernetes/audit/audit.log"))
                    .and(volume(APISERVER, "/var/log/kubernetes/audit", false)),
            file("tokens", APISERVER, "--token-auth-file", "/etc/kubernetes/tokens.csv", "s3cr3t-t0ken,ci,1001\n"),
            file(
                    "scheduler-config",
                    SCHEDULER,
                    "--config",
                    "/etc/kubernetes/scheduler.yaml",
                    "{apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration}\n"),
            container(
                    "probe",
                    APISERVER,
                    "livenessProbe",
                    "{livenessProbe: {failureThreshold: 24, httpGet: {path: /livez, port: 6443, scheme: HTTPS}}}",
                    "/livenessProbe/failureThreshold"),
            container("gogc", APISERVER, "GOGC", "{env: [{name: GOGC, value: '50'}]}", "/env/0/value"),
            container(
                    "etcd-memory",
                    "etcd",
                    "resources",
                    "{resources: {limits: {memory: 3Gi}}}",
                    "/resources/limits/memory"),
            san("san-in-certificate", "public.example.org"),
            san("san-in-config", "203.0.113.7")
                    .and(stored("", "", "{apiServer: {certSANs: [203.0.113.7]}}", "203.0.113.7")),
            stored("stored-flag", "", "{apiServer: {extraArgs: [{name: event-ttl, value: 3h}]}}", "event-ttl")
                    .and(flag("", APISERVER, "--event-ttl=3h")),
            stored(
                    "feature-gates",
                    "featureGates",
                    "{featureGates: {RootlessControlPlane: false}}",
                    "RootlessControlPlane"),
            stored(
                    "dns-image",
                    "\\bdns\\b",
                    "{dns: {imageRepository: registry.example.org/dns}}",
                    "registry.example.org/dns"),
            stored("validity", "", "{certificateValidityPeriod: 8700h0m0s}", "8700h"),
            stored(
                            "extra-envs",
                            "extraEnvs|HTTPS_PROXY",
                            "{controllerManager: {extraEnvs: [{name: HTTPS_PROXY, value: 'http://proxy:3128'}]}}",
                            "")
                    .and(container(
                            "",
                            MANAGER,
                            "",
                            "{env: [{name: HTTPS_PROXY, value: 'http://proxy:3128'}]}",
                            "/env/0/value")),
            new GuideEdit(
                    "no-pod-subnet",
                    Scope.MASTERS,
                    "",
                    GuideEdit::dropPodSubnet,
                    host -> words(host, MANAGER).noneMatch(word -> word.equals("--allocate-node-cidrs=true"))),
            extraArg("max-pods", Scope.NODES, "--max-pods=200"),
            extraArg("log-level", Scope.ONE_WORKER, "--v=4"),
            extraArg("node-ip", Scope.NODES, "--node-ip=OWN"),
            new GuideEdit(
                    "kubeadm-flags",
                    Scope.NODES,
                    "",
                    host -> replace(host, HandEdit.FLAGS, "=\"", "$0--image-gc-high-threshold=70 "),
                    host -> hasFlag(host, "--image-gc-high-threshold=70")),
            field("pids", Scope.NODES, "podPidsLimit: 4321"),
            field("eviction", Scope.ONE_WORKER, "evictionHard: {memory.available: 321Mi}"),
            field("log-size", Scope.NODES, "containerLogMaxSize: 50Mi")
                    .and(map("kubelet-config", "kubelet", "containerLogMaxSize: 50Mi")),
            map("kube-proxy", "config.conf", "metricsBindAddress: 0.0.0.0:10249"),
            registry(
                    "mirror",
                    "docker.io",
                    "[host.\"https://mirror.example.org\"]\n  capabilities = [\"pull\", \"resolve\"]\n",
                    "https://mirror.example.org"),
            registry(
                            "insecure-registry",
                            "registry.example.org:5000",
                            "[host.\"https://registry.example.org:5000\"]\n  skip_verify = true\n",
                            "skip_verify = true")
                    .excusedBy("skip_verify|registry.example.org:5000"),
            containerd(
                    "downloads",
                    "max_concurrent_downloads",
                    "\\Q" + CRI + "]\\E\n",
                    "$0  max_concurrent_downloads = 9\n",
                    "max_concurrent_downloads = 9"),
            containerd(
                    "gvisor",
                    "runsc",
                    "\\z",
                    CRI + ".containerd.runtimes.runsc]\n  runtime_type = \"io.containerd.runsc.v1\"\n",
                    "io.containerd.runsc.v1"),
            new GuideEdit(
                            "hosts",
                            Scope.NODES,
                            "",
                            host -> replace(host, "/etc/hosts", "\\z", "10.0.0.98 nfs.example.org\n"),
                            host -> host.text("/etc/hosts").contains("10.0.0.98 nfs.example.org"))
                    .excusedBy("nfs.example.org"),
            new GuideEdit(
                            "mirror-in-etc-hosts",
                            Scope.NODES,
                            "",
                            host -> replace(host, "/etc/hosts", "\\z", "10.0.0.99 cache.example.org\n"),
                            host -> host.text("/etc/hosts").contains("10.0.0.99 cache.example.org"))
                    .and(registry(
                            "", "quay.io", "[host.\"https://cache.example.org\"]\n", "https://cache.example.org")),
            new GuideEdit(
                    "static-pod",
                    Scope.MASTERS,
                    "watchdog",
                    GuideEdit::addWatchdog,
                    host -> words(host, "watchdog").findAny().isPresent()
                            && host.file("/etc/kubernetes/super-admin.conf").isFile()),
            packages("older-kubelet", Scope.ONE_WORKER, "1.34.2-1.1"),
            packages("unheld-packages", Scope.MASTERS, "1.35.8-1.1"));

    /** Both edits as one, with the name and the excuse of this one. */
    private GuideEdit and(GuideEdit other) {
        return new GuideEdit(name, scope, excuse, make.andThen(other.make), holds.and(other.holds));
    }

    private GuideEdit excusedBy(String words) {
        return new GuideEdit(name, scope, words, make, holds);
    }

    boolean concerns(SimulatedHost host) {
        return host.name().startsWith(scope == Scope.MASTERS ? "m" : scope == Scope.NODES ? "" : "w1");
    }

    private static String own(String text, SimulatedHost host) {
        return text.replace("OWN", host.address());
    }

    private static void replace(SimulatedHost host, String path, String pattern, String replacement) {
        var file = host.file(path);
        var text = host.text(path).replaceFirst(pattern, replacement);
        assertNotEquals(host.text(path), text, path + " lacks " + pattern);
        host.write(path, file.mode(), file.owner(), text.getBytes(StandardCharsets.UTF_8));
    }

    private static void manifest(SimulatedHost host, String program, Consumer<ObjectNode> change) {
        var pod = Json.read(host.text(HandEdit.manifest(program)));
        change.accept(pod);
        var text = Json.yaml(pod).replaceAll("(?m)(- |: )\"([a-zA-Z/-][^\" ]*)\"$", "$1$2"); // as kubeadm quotes
        host.write(HandEdit.manifest(program), "0600", "root:root", text.getBytes(StandardCharsets.UTF_8));
    }

    private static Stream<String> words(SimulatedHost host, String program) {
        return HostParts.of(host).pods.launches(host).stream()
                .filter(pod -> pod.name().equals(program))
                .flatMap(pod -> pod.argv().stream());
    }

    private static GuideEdit flag(String name, String program, String flag) {
        return new GuideEdit(
                name,
                Scope.MASTERS,
                "",
                host -> manifest(
                        host,
                        program,
                        pod -> pod.withArray("/spec/containers/0/command").add(own(flag, host))),
                host -> words(host, program).anyMatch(own(flag, host)::equals));
    }

    private static GuideEdit volume(String program, String path, boolean readOnly) {
        var name = path.replaceAll(".*/|\\..*", "");
        return new GuideEdit(
                name,
                Scope.MASTERS,
                "",
                host -> manifest(host, program, pod -> {
                    if (!readOnly) {
                        host.mkdir(path);
                    }
                    pod.withArray("/spec/containers/0/volumeMounts")
                            .addObject()
                            .put("name", name)
                            .put("mountPath", path)
                            .put("readOnly", readOnly);
                    pod.withArray("/spec/volumes")
                            .addObject()
                            .put("name", name)
                            .putObject("hostPath")
                            .put("path", path)
                            .put("type", readOnly ? "File" : "DirectoryOrCreate");
                }),
                host -> HostParts.of(host).pods.launches(host).stream()
                        .anyMatch(pod ->
                                pod.name().equals(program) && pod.mounts().containsKey(path)));
    }

    /** A flag that names a mounted file. */
    private static GuideEdit file(String name, String program, String flag, String path, String text) {
        return flag(name, program, flag + "=" + path)
                .and(volume(program, path, true))
                .and(new GuideEdit(
                        "",
                        Scope.MASTERS,
                        "",
                        host -> host.write(path, text),
                        host -> host.text(path).equals(text)));
    }

    private static GuideEdit container(String name, String program, String excuse, String yaml, String pointer) {
        return new GuideEdit(
                name,
                Scope.MASTERS,
                excuse,
                host -> manifest(
                        host,
                        program,
                        pod -> pod.withObject("/spec/containers/0").setAll(Json.read(yaml))),
                host -> Json.read(host.text(HandEdit.manifest(program)))
                        .at("/spec/containers/0" + pointer)
                        .equals(Json.read(yaml).at(pointer)));
    }

    private static GuideEdit san(String name, String san) {
        var path = Trust.PKI + "apiserver";
        return new GuideEdit(
                name,
                Scope.MASTERS,
                "",
                host -> {
                    var names = Lists.with(LeafCheck.names(host.text(path + ".crt")), san);
                    var leaf = Trust.issue(host, LeafRequest.host(Profile.SERVER, APISERVER, names), "ca");
                    host.write(path + ".crt", leaf.certificate());
                    host.write(
                            path + ".key",
                            "0600",
                            "root:root",
                            leaf.key().revealText().getBytes(StandardCharsets.UTF_8));
                },
                host -> LeafCheck.names(host.text(path + ".crt")).contains(san));
    }

    private static JsonNode data(SimulatedHost host, String map) {
        return Json.read(host.fleet().ask("GET", MAPS + map, "", "").body()).path("data");
    }

    private static void change(SimulatedHost host, String map, String key, Consumer<ObjectNode> change) {
        var document = Json.read(data(host, map).path(key).asString());
        change.accept(document);
        var patch = Json.object();
        patch.putObject("data").put(key, Json.yaml(document));
        assertTrue(host.fleet()
                .ask("PATCH", MAPS + map, "application/merge-patch+json", patch.toString())
                .found());
    }

    /** A field of the ConfigMap kubeadm-config, which has the mark for as long as it lasts. */
    private static GuideEdit stored(String name, String excuse, String yaml, String mark) {
        return new GuideEdit(
                name,
                Scope.MASTERS,
                excuse,
                host -> change(host, "kubeadm-config", "ClusterConfiguration", it -> Merges.merge(it, Json.read(yaml))),
                host -> data(host, "kubeadm-config").toString().contains(mark));
    }

    private static GuideEdit map(String map, String key, String yaml) {
        return new GuideEdit(
                map,
                Scope.MASTERS,
                "",
                host -> change(host, map, key, it -> it.setAll(Json.read(yaml))),
                host -> has(data(host, map).path(key).asString(), yaml));
    }

    private static boolean has(String document, String yaml) {
        return Json.read(document).properties().containsAll(Json.read(yaml).properties());
    }

    private static void dropPodSubnet(SimulatedHost host) {
        change(
                host,
                "kubeadm-config",
                "ClusterConfiguration",
                it -> it.withObject("/networking").remove("podSubnet"));
        replace(host, HandEdit.manifest(MANAGER), ".*--cluster-cidr=.*\n", "");
    }

    private static GuideEdit extraArg(String name, Scope scope, String flag) {
        return new GuideEdit(
                name,
                scope,
                "",
                host -> {
                    var had = host.text(EXTRA_ARGS).replaceAll("KUBELET_EXTRA_ARGS=|[\"\n]", "");
                    host.write(EXTRA_ARGS, "KUBELET_EXTRA_ARGS=\"" + (had + " " + own(flag, host)).strip() + "\"\n");
                },
                host -> hasFlag(host, own(flag, host)));
    }

    private static boolean hasFlag(SimulatedHost host, String flag) {
        return HostParts.of(host).kubeletOptions.words().contains(flag)
                || List.of(host.text(EXTRA_ARGS).split("ARGS=|[\"\\s]+", -1)).contains(flag);
    }

    private static GuideEdit field(String name, Scope scope, String yaml) {
        return new GuideEdit(
                name,
                scope,
                "",
                host -> replace(host, HandEdit.CONFIG, "\\z", yaml + "\n"),
                host -> HostParts.of(host).kubeletFiles.stream().anyMatch(text -> has(text, yaml)));
    }

    private static GuideEdit registry(String name, String registry, String text, String mark) {
        var folder = "/etc/containerd/certs.d";
        return new GuideEdit(
                name,
                Scope.NODES,
                "",
                host -> {
                    host.write(folder + "/" + registry + "/hosts.toml", text);
                    if (!host.text(CONTAINERD).contains("config_path")) {
                        replace(host, CONTAINERD, "\\z", CRI + ".registry]\n  config_path = \"" + folder + "\"\n");
                    }
                },
                host -> host.text(folder + "/" + registry + "/hosts.toml").contains(mark) && hasSetting(host, folder));
    }

    private static GuideEdit containerd(String name, String excuse, String pattern, String replacement, String mark) {
        return new GuideEdit(
                name,
                Scope.NODES,
                excuse,
                host -> replace(host, CONTAINERD, pattern, replacement),
                host -> hasSetting(host, mark));
    }

    private static boolean hasSetting(SimulatedHost host, String mark) {
        return host.below("/etc/containerd").stream()
                .anyMatch(path -> path.endsWith(".toml") && host.text(path).contains(mark));
    }

    private static void addWatchdog(SimulatedHost host) {
        host.write(HandEdit.manifest("watchdog"), """
                apiVersion: v1
                kind: Pod
                metadata: {name: watchdog, namespace: kube-system}
                spec:
                  containers: [{name: main, image: watchdog, command: [watchdog], volumeMounts: [{name: login, mountPath: /login}]}]
                  volumes: [{name: login, hostPath: {path: /etc/kubernetes/super-admin.conf}}]
                """);
    }

    /** Packages that are not held. They are no setting: the test only has to get through with them. */
    private static GuideEdit packages(String name, Scope scope, String version) {
        return new GuideEdit(
                name,
                scope,
                "",
                host -> List.of("kubeadm", "kubelet", "kubectl").forEach(it -> host.install(it, version)),
                host -> host.unit("kubelet.service").isActive());
    }

    @Override
    public String toString() {
        return name;
    }
}
