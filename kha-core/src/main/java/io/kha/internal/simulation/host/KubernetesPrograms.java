package io.kha.internal.simulation.host;

import io.kha.testing.SimulatedHost;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The versions that programs on hosts say they have. */
public final class KubernetesPrograms {
    private static final Pattern VERSION = Pattern.compile("\\bv?(1\\.[0-9]+\\.[0-9]+)");
    private static final Pattern ANY_VERSION = Pattern.compile("\\d+\\.\\d+\\.\\d+");

    private KubernetesPrograms() {}

    /** The version that a program's file carries, without the v; 1.36.2 when it carries none. */
    public static String version(SimulatedHost host, String program) {
        var sent = HostParts.of(host).units.processes().stream()
                .map(launch -> launch.argv().getFirst())
                .filter(path -> path.startsWith("/opt/") && path.endsWith("/" + program))
                .findFirst();
        if (sent.isPresent()) {
            return versionAt(host, sent.get());
        }
        var matcher = VERSION.matcher(HostParts.of(host).program(program));
        return matcher.find() ? matcher.group(1) : "1.36.2";
    }

    /** The minor version of the host's kubeadm. */
    public static int kubeadm(SimulatedHost host) {
        return minor(version(host, "kubeadm"));
    }

    public static int minor(String version) {
        return Integer.parseInt(version.split("\\.")[1]);
    }

    /** The version that the program's file carries, else that of the folder which kha has made for it. */
    public static String versionAt(SimulatedHost host, String path) {
        return ANY_VERSION
                .matcher(host.text(path) + " " + path)
                .results()
                .map(MatchResult::group)
                .findFirst()
                .orElse("1.36.2");
    }
}
