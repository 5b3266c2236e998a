package io.kha.internal.simulation.etcd;

import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.StaticPods;
import io.kha.testing.Launch;
import io.kha.testing.Program;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Engine;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Which etcd a host runs, and what differs between the releases. Called with the fleet's lock held. */
public final class EtcdReleases {
    private static final Pattern VERSION = Pattern.compile("(?<![\\d.])3\\.\\d+\\.\\d+");
    private static final Pattern KUBERNETES = Pattern.compile("/kube-apiserver:v1\\.(\\d+)");

    /** How long an idle cluster takes for the 10,000 writes after which a member makes a snapshot. */
    private static final Duration SNAPSHOT = Duration.ofHours(3);

    private EtcdReleases() {}

    /** The version that a program's file or an image's name carries. */
    public static Optional<String> in(String text) {
        return VERSION.matcher(text).results().map(MatchResult::group).findFirst();
    }

    /** The version of the host's member. */
    static String of(SimulatedHost host) {
        if (host.file(StaticPods.FOLDER + "/etcd.yaml").exists()) {
            return ofKubeadm(host.text(StaticPods.FOLDER + "/kube-apiserver.yaml"));
        }
        return in(HostParts.of(host).containers.image("kha-etcd") + " " + host.text("/usr/local/bin/etcd"))
                .orElse("3.5.24");
    }

    private static String ofKubeadm(String apiserver) {
        var found = KUBERNETES.matcher(apiserver);
        int minor = found.find() ? Integer.parseInt(found.group(1)) : 0;
        return minor >= 38 ? "3.7.3" : minor >= 37 ? "3.7.0" : minor >= 34 ? "3.6.8" : "3.5.24";
    }

    private static int minor(String version) {
        return Integer.parseInt(version.split("\\.", -1)[1]);
    }

    /** Notes what a member that starts leaves of the API v2. */
    static void started(SimulatedHost host, Launch launch, EtcdCluster cluster) {
        cluster.v2Keys |= launch.flag("enable-v2").equals("true");
        if (minor(of(host)) < 6) {
            cluster.v2RequestsUntil = Instant.MAX;
        } else if (launch.flag("snapshot-count").equals("1")) {
            cluster.v2RequestsUntil = Instant.MIN;
        } else if (cluster.v2RequestsUntil.equals(Instant.MAX)) {
            cluster.v2RequestsUntil = host.now().plus(SNAPSHOT);
        }
    }

    /** The image of {@code RUNTIME IMAGE VERSION REPOSITORY}. */
    private static String image(List<String> place) {
        return place.get(1).isEmpty()
                ? (place.get(3).isEmpty() ? "registry.k8s.io" : place.get(3)) + "/etcd:"
                        + ofKubeadm("/kube-apiserver:" + place.get(2)) + "-0"
                : place.get(1);
    }

    private static Engine engine(List<String> place) {
        return place.getFirst().equals("docker") ? Engine.DOCKER : Engine.CONTAINERD;
    }

    /** {@code pull-etcd RUNTIME IMAGE VERSION REPOSITORY}. */
    public static void pull(SimulatedHost host, List<String> place) {
        if (!HostParts.of(host).containers.images(engine(place)).names().contains(image(place))) {
            if (!place.get(1).isEmpty()) { // a simulated kubeadm has all its images
                FleetParts.of(host).programs.pull(image(place));
            }
            HostParts.of(host).containers.addImage(engine(place), image(place));
        }
    }

    /**
     * {@code sh -c .. etcd-ask RUNTIME IMAGE VERSION REPOSITORY PROGRAM.. FLAG..}. A simulated etcd takes all flags but those that its
     * release has dropped.
     */
    public static CommandAnswer ask(SimulatedHost host, List<String> words) {
        var onHost = words.get(0).equals("host");
        if (!onHost
                && !HostParts.of(host).containers.images(engine(words)).names().contains(image(words))) {
            return Program.failed(127, "");
        }
        var program = words.get(4).startsWith("/") ? host.text(words.get(4)) : of(host);
        int minor = minor(in(onHost ? program : image(words)).orElse("3.5.24"));
        var unknown = minor >= 7
                ? "enable-v2|proxy.*|experimental-.*|discovery-proxy"
                : minor == 6 ? "enable-v2|proxy.*" : "feature-gates";
        return Program.ok(words.stream()
                .filter(word -> word.matches("--(" + unknown + ")=.*"))
                .findFirst()
                .map(word -> "flag provided but not defined: " + word.substring(1, word.indexOf('=')) + "\n")
                .orElse("error listing data dir: /dev/null\n"));
    }

    /** {@code sh -c .. etcd-v2 MEMBER}. */
    public static CommandAnswer v2(SimulatedHost host, String member) {
        return EtcdClusters.in(host.fleet())
                .onDisk(host, member)
                .map(cluster -> Program.ok((host.now().isBefore(cluster.v2RequestsUntil) ? "requests\n" : "")
                        + (cluster.v2Keys ? "keys\n" : "")))
                .orElseGet(() -> Program.failed(2, "cd: can't cd to " + member));
    }
}
