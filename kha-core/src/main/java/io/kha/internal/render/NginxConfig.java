package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Matches;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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

    private static final Pattern LISTENER = Pattern.compile("listen ([\\d.:\\[\\]]+(?: ipv6only=on)?) so_keepalive");

    private static final Pattern HEALTH = Pattern.compile("listen 127\\.0\\.0\\.1:(\\d{1,5});");

    private NginxConfig() {}

    /**
     * The configuration for the distribution's nginx.
     *
     * @param module the file that loads the stream module, as a pattern, because nginx.org's nginx has no such file
     * @param present the host's configuration, if the listeners of a former endpoint in it have to stay; else empty
     */
    public static String packaged(Cluster cluster, List<Host> masters, String module, String present) {
        return render(cluster, apiservers(masters, cluster), module, present);
    }

    /** The configuration for nginx's own image, which has the stream module built in. */
    public static String container(Cluster cluster, List<Host> masters, String present) {
        return render(cluster, apiservers(masters, cluster), "", present);
    }

    /** The unit's text: runs the distribution's nginx with {@link #packaged}. */
    public static String unit() {
        return Text.NGINX_UNIT.with(Map.of("config", PATH));
    }

    /**
     * During a move nginx listens for both endpoints. Linux binds a port on all addresses beside the same port on one
     * only with reuseport. That gives each worker a socket, whose queue is lost when it closes, so there is one worker.
     */
    private static String render(Cluster cluster, List<String> apiservers, String module, String present) {
        var former = former(cluster, present);
        return Text.NGINX.with(Map.of(
                "module",
                module,
                "ready",
                ReadyApiservers.LIST,
                "moving",
                !former.isEmpty(),
                "listeners",
                Lists.concat(listeners(cluster), former),
                "healthPorts",
                healthPorts(cluster, former.isEmpty() ? "" : present),
                "others",
                cluster.endpoint().vip().isPresent() ? backups(apiservers) : List.of("include " + ALL + ";")));
    }

    private static List<String> listeners(Cluster cluster) {
        var endpoint = cluster.endpoint();
        var port = String.valueOf(endpoint.port());
        if (endpoint.vip().isEmpty()) {
            return List.of(endpoint.hostPort());
        }
        return endpoint.address().contains(":") ? List.of(port, "[::]:" + port + " ipv6only=on") : List.of(port);
    }

    private static List<String> healthPorts(Cluster cluster, String present) {
        var own = cluster.endpoint().vip().map(vip -> String.valueOf(vip.healthPort()));
        return Stream.concat(own.stream(), Matches.of(HEALTH, present))
                .distinct()
                .toList();
    }

    /** The listeners in a configuration that serve another endpoint than the definition's. */
    public static List<String> former(Cluster cluster, String present) {
        return Matches.of(LISTENER, present)
                .filter(listener -> !listeners(cluster).contains(listener))
                .toList();
    }

    /** A port that one of the two endpoints of a move has for the API, and the other for keepalived's check. */
    public static Optional<String> clash(Cluster cluster, String present) {
        var former = former(cluster, present);
        return Lists.concat(listeners(cluster), former).stream()
                .map(listener -> listener.replaceAll(".*:| .*", ""))
                .filter(port ->
                        !former.isEmpty() && healthPorts(cluster, present).contains(port))
                .findFirst();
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
