package io.kha.internal.render;

import io.kha.Cluster;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** An etcd member as a systemd unit. */
public final class EtcdUnit {
    /** The unit's name. The unit of the distribution's package stays masked. */
    public static final String NAME = "kha-etcd.service";

    /** The path of the unit on the host. */
    public static final String PATH = "/etc/systemd/system/" + NAME;

    /** The path of {@link #environment} on the host. */
    public static final String ENVIRONMENT = "/etc/kha/etcd.env";

    public static final String SETTINGS = "/etc/etcd/etcd.conf";

    private static final Pattern ADDED = Pattern.compile("(?m)^ETCD_INITIAL_CLUSTER_STATE=\"?existing\"?\\s*$");

    private EtcdUnit() {}

    /** Whether an {@link #environment} is that of a member which was added to an existing etcd. */
    public static boolean isAdded(String environment) {
        return ADDED.matcher(environment).find();
    }

    /** The paths of {@link #files}. */
    public static List<String> paths(Cluster cluster) {
        return UnitFiles.hasEnvironmentFiles(cluster) ? List.of(SETTINGS, PATH) : List.of(PATH);
    }

    /** The {@link #unit} by its path, and the arguments as variables if the definition asks for environment files. */
    public static Map<String, String> files(Cluster cluster, EtcdArguments arguments, String program, String digest) {
        var files = new TreeMap<>(Map.of(PATH, unit(cluster, arguments, program, digest)));
        if (UnitFiles.hasEnvironmentFiles(cluster)) {
            files.put(
                    SETTINGS,
                    UnitFiles.HEAD
                            + arguments.lasting().stream()
                                    .map(flag -> flag.substring(2).split("=", 2))
                                    .map(flag -> "ETCD_"
                                            + flag[0].toUpperCase(Locale.ROOT).replace('-', '_') + "=\""
                                            + SystemdText.value(flag[1]) + "\"\n")
                                    .collect(Collectors.joining()));
        }
        return files;
    }

    /**
     * The unit's text. How the member entered the cluster is not in it, so the text stays the same when other members come and go.
     *
     * @param program the etcd program on the host
     * @param digest the digest of the arguments and the program
     */
    public static String unit(Cluster cluster, EtcdArguments arguments, String program, String digest) {
        return Text.ETCD_UNIT.with(Map.of(
                "cluster",
                cluster.name(),
                "digest",
                digest,
                "environmentFile",
                ENVIRONMENT,
                "user",
                HardenedFiles.etcdUnit(cluster),
                "program",
                program,
                "settings",
                UnitFiles.hasEnvironmentFiles(cluster) ? SETTINGS : "",
                "arguments",
                arguments.lasting().stream().map(SystemdText::argument).toList()));
    }

    /** The settings with which the member enters the cluster. The file is written once and never changed. */
    public static String environment(EtcdArguments arguments) {
        return Text.ETCD_ENVIRONMENT.with(
                Map.of("members", arguments.members(), "state", arguments.state(), "token", arguments.token()));
    }
}
