package io.kha.testing;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kha.internal.render.KubeletUnit;
import io.kha.internal.util.Lists;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Engine;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The kubelet: up when it has its configuration, a certificate that has not expired, and a runtime that shares its cgroup driver. */
final class Kubelet implements Daemon {
    static final String CONFIG = "/var/lib/kubelet/config.yaml";
    static final String FLAGS = "/var/lib/kubelet/kubeadm-flags.env";
    /** Where kubeadm names the runtime from 1.36 on. */
    static final String INSTANCE = "/var/lib/kubelet/instance-config.yaml";

    /** The kubelet's client certificate, with its key. */
    static final String CERTIFICATE = "/var/lib/kubelet/pki/kubelet-client-current.pem";

    static final String KUBECONFIG = "/etc/kubernetes/kubelet.conf";
    static final String BOOTSTRAP = "/etc/kubernetes/bootstrap-kubelet.conf";
    private static final Duration MONTH = Duration.ofDays(30);
    private static final Pattern DRIVER = Pattern.compile("(?m)^cgroupDriver: \"?(\\w+)");
    private static final Pattern DOCKER = Pattern.compile("native[.]cgroupdriver=(\\w+)");
    private static final Pattern SERVING = Pattern.compile("(?m)^tlsCertFile: \"?([^\\s\"]+)");
    private static final Pattern SWAP = Pattern.compile("(?m)^failSwapOn: false");

    @Override
    public void started(SimulatedHost host, Launch launch) {
        host.parts().registers = true;
        host.parts().kubeletOptions = new KubeletOptions(Lists.concat(KubeletOptions.stored(host), launch.argv()));
        host.parts().kubeletFiles = Stream.concat(Stream.of(CONFIG), dropIns(host).stream())
                .map(host::text)
                .toList();
        host.parts().kubeletCertificate = servingFile(host).map(host::text).orElse("");
    }

    private static Optional<String> servingFile(SimulatedHost host) {
        return Optional.of(Flags.value(host.parts().kubeletOptions.words(), "--tls-cert-file"))
                .filter(flag -> !flag.isEmpty())
                .or(() -> SERVING.matcher(String.join("\n", host.parts().kubeletFiles))
                        .results()
                        .map(field -> field.group(1))
                        .reduce((first, last) -> last));
    }

    private static List<String> dropIns(SimulatedHost host) {
        var folder = host.parts().kubeletOptions.dropIns();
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
        host.parts().kubeletFiles.stream()
                .filter(text -> !text.isEmpty())
                .forEach(text -> Merges.merge(fields, Json.read(text)));
        return fields;
    }

    @Override
    public State state(SimulatedHost host, Launch launch) {
        return host.parts().kubelet.get(() -> look(host, launch));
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
        boolean serves = !host.parts().kubeletCertificate.isEmpty()
                || servingFile(host).stream().allMatch(path -> host.file(path).exists());
        boolean swap = host.text("/proc/swaps").lines().count() > 1
                && !SWAP.matcher(config + dropIns(host).stream().map(host::text).collect(Collectors.joining()))
                        .find()
                && !host.file(KubeletUnit.SWAP_OFF).isFile(); // which turns swap off before each start
        var driver = DRIVER.matcher(config);
        int minor = KubernetesPrograms.minor(KubernetesPrograms.version(host, "kubelet"));
        boolean takesDriver = minor < 38 || config.contains("LegacyCgroupDriverFallback");
        boolean agrees = !driver.find()
                || (takesDriver && runtime(host).filter(driver.group(1)::equals).isPresent());
        var folder = host.parts().kubeletOptions.dropIns();
        return !config.isEmpty()
                        && (folder.isEmpty() || host.file(folder).exists())
                        && serves
                        && way
                        && !swap
                        && agrees
                        && runtime(host).isPresent()
                        && (docker(host) || Containerd.serves(host, minor))
                ? State.ACTIVE
                : State.ACTIVATING;
    }

    private static boolean hasExpired(SimulatedHost host) {
        return host.parts().validity.expired(KUBECONFIG)
                || host.parts().validity.expired(CERTIFICATE);
    }

    /** A kubelet that runs and reaches the API renews its certificate when three quarters of the lifetime are over. */
    static void rotate(SimulatedHost host) {
        var now = host.fleet().clock().instant();
        var due = host.parts().validity.of(CERTIFICATE).filter(life -> life.end()
                .minus(life.length().dividedBy(4))
                .isBefore(now));
        if (due.isPresent()
                && !isCertifiedByKha(host)
                && host.reachable()
                && host.unit("kubelet.service").isActive()) {
            host.fleet().world().apis.of(host).stream().findFirst().ifPresent(api -> new KubeadmCertificates(host)
                    .kubelet(api.host()));
        }
    }

    /** Lets time pass month by month, because kubelets that run renew their certificates meanwhile. */
    static void live(SimulatedFleet fleet, Duration time, Consumer<Duration> advance) {
        var left = time;
        for (; left.compareTo(MONTH) > 0; left = left.minus(MONTH)) {
            advance.accept(MONTH);
            fleet.changing(() -> fleet.hosts().forEach(Kubelet::rotate));
        }
        advance.accept(left);
    }

    /** kha's script {@code renew-kubelet USE..}. */
    static void renewed(SimulatedHost host, List<String> uses) {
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
        host.parts().files.flush();
    }

    /** What an apiserver answers when it is to ask the kubelet of a node. */
    static ApiAnswer proxied(SimulatedFleet fleet, ApiServer server, String name, String page) {
        var node = server.etcd().objects.get("nodes", "", name);
        if (node == null) {
            return ApiVerbs.status(404, "NotFound", "nodes \"" + name + "\" not found");
        }
        var address = node.at("/status/addresses/0/address").asText();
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
        return host.file(KubeadmNode.PKI + "kubelet.crt").isFile();
    }

    private static boolean docker(SimulatedHost host) {
        var told = host.text(FLAGS) + host.text(INSTANCE);
        return told.isEmpty() ? host.answers(Engine.DOCKER) : !told.contains("containerd.sock");
    }

    /** The container runtime and its version, as the kubelet reports them. */
    static String runtimeVersion(SimulatedHost host) {
        return docker(host) ? "docker://20.10.24+dfsg1" : "containerd://" + host.parts().containerd + "+unknown";
    }

    /** The cgroup driver of the runtime that the host's kubelet is told to use, or that runs; empty when it does not answer. */
    static Optional<String> runtime(SimulatedHost host) {
        boolean docker = docker(host);
        if (!host.answers(docker ? Engine.DOCKER : Engine.CONTAINERD)) {
            return Optional.empty();
        }
        return Optional.of(docker ? dockerDriver(host) : containerdDriver(host));
    }

    static String dockerDriver(SimulatedHost host) {
        var told = DOCKER.matcher(host.text("/etc/docker/daemon.json"));
        return told.find() ? told.group(1) : host.parts().dockerDriver;
    }

    static String containerdDriver(SimulatedHost host) {
        return host.text("/etc/containerd/config.toml").contains("SystemdCgroup = true") ? "systemd" : "cgroupfs";
    }
}
