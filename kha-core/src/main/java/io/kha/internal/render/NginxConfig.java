package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Matches;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The load balancer in front of all apiservers: kha's own nginx, separate from any other nginx on the host. */
public final class NginxConfig {
    /** The path of the configuration on the host. */
    public static final String PATH = "/etc/kha/nginx.conf";

    /** All apiservers, for the proxy of a node. In a file of their own they can change without a restart of nginx. */
    public static final String ALL = ReadyApiservers.FOLDER + "/all.conf";

    /** kha's unit for the distribution's nginx. */
    public static final String UNIT = "kha-nginx.service";

    /** The path of {@link #unit} on the host. */
    public static final String UNIT_PATH = "/etc/systemd/system/" + UNIT;

    /** Debian's file that loads the stream module. */
    public static final String DEBIAN_MODULE = "/usr/share/nginx/modules-available/mod-stream.con[f]";

    /** The same file in the RHEL family. */
    public static final String RPM_MODULE = "/usr/share/nginx/modules/mod-stream.con[f]";

    private static final Pattern BACKUP = Pattern.compile("server \\[?([0-9a-f.:]+)]?:\\d+ max_fails=0 backup;");

    private static final Pattern PROXY = Pattern.compile("listen 127\\.0\\.0\\.1:(\\d{1,5}) so_keepalive");

    private NginxConfig() {}

    /**
     * The configuration for the distribution's nginx.
     *
     * @param module the file that loads the stream module, as a pattern, because nginx.org's nginx has no such file
     */
    public static String packaged(Cluster cluster, List<Host> masters, String module) {
        return render(cluster, apiservers(masters, cluster), module);
    }

    /** The configuration for nginx's own image, which has the stream module built in. */
    public static String container(Cluster cluster, List<Host> masters) {
        return render(cluster, apiservers(masters, cluster), "");
    }

    /** The unit's text: runs the distribution's nginx with {@link #packaged}. */
    public static String unit() {
        return Text.NGINX_UNIT.with(Map.of("config", PATH));
    }

    private static String render(Cluster cluster, List<String> apiservers, String module) {
        var endpoint = cluster.endpoint();
        var values = new HashMap<String, Object>(Map.of("module", module, "ready", ReadyApiservers.LIST));
        endpoint.vip()
                .ifPresentOrElse(
                        vip -> {
                            var listeners = new ArrayList<>(List.of(String.valueOf(vip.port())));
                            if (vip.address().contains(":")) {
                                listeners.add("[::]:" + vip.port() + " ipv6only=on");
                            }
                            values.putAll(Map.of(
                                    "listeners",
                                    listeners,
                                    "others",
                                    backups(apiservers),
                                    "healthPort",
                                    vip.healthPort()));
                        },
                        () -> values.putAll(Map.of(
                                "listeners", List.of(endpoint.hostPort()), "others", List.of("include " + ALL + ";"))));
        return Text.NGINX.with(values);
    }

    private static List<String> backups(List<String> apiservers) {
        return apiservers.stream()
                .map(apiserver -> "server " + apiserver + " max_fails=0 backup;")
                .toList();
    }

    /** The text of {@link #ALL}. */
    public static String all(List<Host> masters, Cluster cluster) {
        return String.join("\n", backups(apiservers(masters, cluster))) + "\n";
    }

    /** The addresses of all masters that a configuration or {@link #ALL} has, in its order. */
    public static List<String> masters(String text) {
        return Matches.of(BACKUP, text).toList();
    }

    /** The port of a node's proxy with this configuration; empty for any other text. */
    public static Optional<Integer> proxyPort(String config) {
        return PROXY.matcher(config)
                .results()
                .map(found -> Integer.valueOf(found.group(1)))
                .findFirst();
    }

    /** The apiservers' addresses as {@code HOST:PORT}. */
    static List<String> apiservers(List<Host> masters, Cluster cluster) {
        return masters.stream()
                .map(m -> Ip.bracketed(m.address()) + ":" + cluster.kubeadm().bindPort())
                .toList();
    }
}
