package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.releases.Release;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The program that watches which apiservers are ready, and the list of ready ones that nginx reads. */
public final class ReadyApiservers {
    /** The folder of {@link #LIST}. Containers mount the folder, so that they see a replaced list. */
    public static final String FOLDER = "/etc/kha/apiservers";

    /** The path of the list of ready apiservers. */
    public static final String LIST = FOLDER + "/ready.conf";

    /** The unit's name. */
    public static final String UNIT = "kha-apiservers.service";

    /** The path of {@link #unit} on the host. */
    public static final String UNIT_PATH = "/etc/systemd/system/" + UNIT;

    /** The path of {@link #program} on the host; 0755. */
    public static final String PROGRAM = "/usr/local/sbin/kha-apiservers";

    private ReadyApiservers() {}

    /** The first list, with all apiservers. */
    public static String all(Cluster cluster, List<Host> masters) {
        return NginxConfig.apiservers(masters, cluster).stream()
                .map(apiserver -> "server " + apiserver + " max_fails=1 fail_timeout=5s;\n")
                .collect(Collectors.joining());
    }

    /** The program's text. */
    public static String program() {
        return Templates.text("apiservers");
    }

    /**
     * The unit's text.
     *
     * @param reload the command that makes nginx read the list again
     */
    public static String unit(Cluster cluster, List<Host> masters, String reload) {
        return Text.APISERVERS_UNIT.with(Map.of(
                "program",
                PROGRAM,
                "apiservers",
                NginxConfig.apiservers(masters, cluster),
                "ready",
                Release.of(cluster).readiness(),
                "etcd",
                cluster.etcd().clientPort(),
                "reload",
                reload));
    }
}
