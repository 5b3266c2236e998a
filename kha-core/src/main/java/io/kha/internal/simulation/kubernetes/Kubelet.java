package io.kha.internal.simulation.kubernetes;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.render.KubeletUnit;
import io.kha.internal.simulation.base.ClientCertificates;
import io.kha.internal.simulation.base.Flags;
import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.host.Containerd;
import io.kha.internal.simulation.host.Disks;
import io.kha.internal.simulation.host.Files;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.KubeletOptions;
import io.kha.internal.simulation.host.KubernetesPrograms;
import io.kha.internal.simulation.host.Trust;
import io.kha.internal.simulation.objects.ApiObjects;
import io.kha.internal.simulation.objects.ApiPath;
import io.kha.internal.simulation.objects.Merges;
import io.kha.internal.util.Lists;
import io.kha.testing.Daemon;
import io.kha.testing.Launch;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Engine;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** The kubelet: up when it has its configuration, a certificate that has not expired, and a runtime that shares its cgroup driver. */
public final class Kubelet implements Daemon {
    public static final String CONFIG = "/var/lib/kubelet/config.yaml";
    /** Where kubeadm names the runtime from 1.34 on, and from 1.36 on only there. */
    public static final String INSTANCE = "/var/lib/kubelet/instance-config.yaml";

    /** The kubelet's client certificate, with its key. */
    public static final String CERTIFICATE = "/var/lib/kubelet/pki/kubelet-client-current.pem";

    public static final String KUBECONFIG = "/etc/kubernetes/kubelet.conf";
    public static final String BOOTSTRAP = "/etc/kubernetes/bootstrap-kubelet.conf";
    private static final Duration MONTH = Duration.ofDays(30);
    private static final Pattern DRIVER = Pattern.compile("(?m)^cgroupDriver: \"?(\\w+)");
    private static final Pattern DOCKER = Pattern.compile("native[.]cgroupdriver=(\\w+)");
    private static final Pattern SERVING = Pattern.compile("(?m)^tlsCertFile: \"?([^\\s\"]+)");
    private static final Pattern SWAP = Pattern.compile("(?m)^failSwapOn: false");

    @Override
    public void started(SimulatedHost host, Launch launch) {
        HostParts.of(host).registers = true;
        HostParts.of(host).kubeletMinor = KubernetesPrograms.minor(KubernetesPrograms.version(host, "kubelet"));
        HostParts.of(host).kubeletOptions =
                new KubeletOptions(Lists.concat(KubeletOptions.stored(host), launch.argv()));
        var config = launch.flag("config").isEmpty() ? CONFIG : launch.flag("config");
        HostParts.of(host).kubeletFiles = Stream.concat(Stream.of(config), dropIns(host).stream())
                .map(host::text)
                .toList();
        HostParts.of(host).kubeletCertificate =
                servingFile(host).map(host::text).orElse("");
        ManagerStates.write(host, fields(host));
    }

    private static Optional<String> servingFile(SimulatedHost host) {
        return Optional.of(Flags.value(HostParts.of(host).kubeletOptions.words(), "--tls-cert-file"))
                .filter(flag -> !flag.isEmpty())
                .or(() -> SERVING.matcher(String.join("\n", HostParts.of(host).kubeletFiles))
                        .results()
                        .map(field -> field.group(1))
                        .reduce((_, last) -> last));
    }

    private static List<String> dropIns(SimulatedHost host) {
        var folder = HostParts.of(host).kubeletOptions.dropIns();
        return folder.isEmpty()
                ? List.of()
                : host.below(folder).stream()
                        .filter(path -> path.endsWith(".conf"))
                        .sorted()
                        .toList();
    }

    /** The fields in the files that the kubelet has started with, without its defaults and flags. */
    private static ObjectNode fields(SimulatedHost host) {
        var fields = Json.object();
        HostParts.of(host).kubeletFiles.stream()
                .filter(text -> isReadable(host, text))
                .forEach(text -> Merges.merge(fields, (ObjectNode)
                        HostParts.of(host).documents(text).getFirst().deepCopy()));
        return fields;
    }

    private static boolean isReadable(SimulatedHost host, String text) {
        var documents = HostParts.of(host).documents(text);
        return documents.size() == 1 && documents.getFirst().isObject();
    }

    @Override
    public State state(SimulatedHost host, Launch launch) {
        return HostParts.of(host).kubelet.get(() -> look(host, launch));
    }

    /** The configuration file, or before 1.12 the flags in its form. */
    private static String configuration(SimulatedHost host, Launch launch) {
        return launch.flag("cgroup-driver").isEmpty()
                ? host.text(CONFIG)
                : "cgroupDriver: " + launch.flag("cgroup-driver")
                        + (launch.flag("fail-swap-on").equals("false") ? "\nfailSwapOn: false" : "") + "\n";
    }

    private static State look(SimulatedHost host, Launch launch) {
        var config = configuration(host, launch);
        boolean way = (host.file(KUBECONFIG).isFile() && !hasExpired(host))
                || host.file(BOOTSTRAP).isFile();
        boolean serves = !HostParts.of(host).kubeletCertificate.isEmpty()
                || servingFile(host).stream().allMatch(path -> host.file(path).exists());
        boolean swap = host.text("/proc/swaps").lines().count() > 1
                && !SWAP.matcher(config + dropIns(host).stream().map(host::text).collect(Collectors.joining()))
                        .find()
                && !host.file(KubeletUnit.SWAP_OFF).isFile(); // which turns swap off before each start
        var driver = DRIVER.matcher(config);
        int minor = KubernetesPrograms.minor(KubernetesPrograms.version(host, "kubelet"));
        boolean agrees =
                !driver.find() || runtime(host).filter(driver.group(1)::equals).isPresent();
        var folder = HostParts.of(host).kubeletOptions.dropIns();
        boolean whole = Stream.of(CONFIG, INSTANCE, KUBECONFIG, CERTIFICATE, "/var/lib/kubelet/cpu_manager_state")
                .noneMatch(path -> host.file(path).isFile() && Files.isTorn(host.text(path)));
        return !config.isEmpty()
                        && whole
                        // It reads the file only at a start, which systemd tries again and again.
                        && (HostParts.of(host).kubeletFiles.stream().limit(1).allMatch(text -> isReadable(host, text))
                                || isReadable(host, config))
                        && (folder.isEmpty() || host.file(folder).exists())
                        && serves
                        && way
                        && !swap
                        && agrees
                        && ManagerStates.fit(host, fields(host))
                        && runtime(host).isPresent()
                        && (docker(host) || Containerd.serves(host, minor))
                ? State.ACTIVE
                : State.ACTIVATING;
    }

    private static boolean hasExpired(SimulatedHost host) {
        return HostParts.of(host).validity.expired(KUBECONFIG)
                || HostParts.of(host).validity.expired(CERTIFICATE);
    }

    /** A kubelet that runs and reaches the API renews its certificate when three quarters of the lifetime are over. */
    static void rotate(SimulatedHost host) {
        var now = host.fleet().clock().instant();
        var due = HostParts.of(host)
                .validity
                .of(CERTIFICATE)
                .filter(life -> life.end().minus(life.length().dividedBy(4)).isBefore(now));
        if (due.isPresent()
                && !isCertifiedByKha(host)
                && host.reachable()
                && Disks.canWrite(host, CERTIFICATE)
                && host.unit("kubelet.service").isActive()) {
            ApiServers.in(host.fleet()).of(host).stream().findFirst().ifPresent(api -> certify(host, api.host()));
        }
    }

    /** Lets time pass month by month, because kubelets that run renew their certificates meanwhile. */
    public static void live(SimulatedFleet fleet, Duration time, Consumer<Duration> advance) {
        var left = time;
        for (; left.compareTo(MONTH) > 0; left = left.minus(MONTH)) {
            advance.accept(MONTH);
            FleetParts.of(fleet).changing(() -> fleet.hosts().forEach(Kubelet::rotate));
        }
        advance.accept(left);
    }

    /** kha's script {@code renew-kubelet USE..}. */
    public static void renewed(SimulatedHost host, List<String> uses) {
        for (var use : uses) {
            var current = CERTIFICATE.replace("client", use);
            host.write(
                    current,
                    "0600",
                    "root:root",
                    host.text(current.replace("current", "kha")).getBytes(StandardCharsets.UTF_8));
        }
        var linked = host.text(KUBECONFIG).replaceAll("(client-(certificate|key))(-data)?: .*", "$1: " + CERTIFICATE);
        host.write(KUBECONFIG, "0600", "root:root", linked.getBytes(StandardCharsets.UTF_8));
        HostParts.of(host).files.flush();
    }

    /** What an apiserver answers when it is to ask the kubelet of a node. */
    public static ApiAnswer proxied(SimulatedFleet fleet, ApiServer server, String name, String page) {
        var node = server.etcd().objects.get("nodes", "", name);
        if (node == null) {
            return ApiVerbs.status(404, "NotFound", "nodes \"" + name + "\" not found");
        }
        var address = asText(node.at("/status/addresses/0/address"));
        var kubelet = KubeletPort.at(fleet, address);
        var failure = kubelet.isEmpty()
                ? Optional.of("dial tcp " + address + ":10250: connect: no route to host")
                : KubeletPort.refusal(kubelet.get(), address, server);
        if (failure.isPresent()) {
            return ApiVerbs.status(503, "ServiceUnavailable", "error trying to reach service: " + failure.get());
        }
        return new ApiAnswer(
                200,
                page.equals("configz")
                        ? Json.object()
                                .set("kubeletconfig", fields(kubelet.orElseThrow()))
                                .toString()
                        : "ok");
    }

    /** Whether the kubelet is one of a cluster from binaries. */
    static boolean isCertifiedByKha(SimulatedHost host) {
        return host.file(Trust.PKI + "kubelet.crt").isFile();
    }

    private static boolean docker(SimulatedHost host) {
        var told = host.text(KubeletOptions.FILE) + host.text(INSTANCE);
        return told.isEmpty() || !told.contains(".sock") && KubernetesPrograms.kubeadm(host) >= 36
                ? HostParts.of(host).containers.answers(Engine.DOCKER)
                : !told.contains("containerd.sock");
    }

    /** The container runtime and its version, as the kubelet reports them. */
    static String runtimeVersion(SimulatedHost host) {
        return docker(host) ? "docker://20.10.24+dfsg1" : "containerd://" + HostParts.of(host).containerd + "+unknown";
    }

    /** The cgroup driver of the runtime that the host's kubelet is told to use, or that runs; empty when it does not answer. */
    public static Optional<String> runtime(SimulatedHost host) {
        boolean docker = docker(host);
        if (!HostParts.of(host).containers.answers(docker ? Engine.DOCKER : Engine.CONTAINERD)) {
            return Optional.empty();
        }
        return Optional.of(docker ? dockerDriver(host) : Containerd.driver(host));
    }

    public static String dockerDriver(SimulatedHost host) {
        var told = DOCKER.matcher(host.text("/etc/docker/daemon.json"));
        return told.find() ? told.group(1) : HostParts.of(host).dockerDriver;
    }

    /** Gives a kubelet a certificate of a master's authority, in one file with its key. */
    public static void certify(SimulatedHost host, SimulatedHost master) {
        var leaf = Trust.issue(master, ClientCertificates.client("system:node:" + host.name(), "system:nodes"), "ca");
        var text = leaf.certificate() + leaf.key().revealText();
        host.write(CERTIFICATE, "0600", "root:root", text.getBytes(StandardCharsets.UTF_8));
    }

    /** Makes the node appear, unless it is there. */
    public static void register(SimulatedHost host, ApiObjects objects) {
        var path = new ApiPath("v1", "", "nodes", host.name());
        if (objects.get(path) == null) {
            var values = Map.of("name", host.name(), "address", host.address());
            objects.put(
                    path,
                    HostParts.of(host)
                            .kubeletOptions
                            .registered(Json.template("node.yaml", values).getFirst()));
        }
    }
}
