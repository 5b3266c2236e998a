package io.kha.internal.simulation.kubernetes;

import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.simulation.base.Changes;
import io.kha.internal.simulation.etcd.EtcdClusters;
import io.kha.internal.simulation.faults.OpFailure;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.KubernetesPrograms;
import io.kha.internal.simulation.host.Processes;
import io.kha.internal.simulation.host.StaticPods;
import io.kha.internal.simulation.host.Trust;
import io.kha.internal.simulation.objects.ApiObjects;
import io.kha.testing.Launch;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Where the Kubernetes API answers. Guarded by the fleet's lock. */
public final class ApiServers {
    private static final Pattern VERSION = Pattern.compile("kube-apiserver:(v[0-9][^\\s\"]*)");
    private final SimulatedFleet fleet;
    private final EtcdClusters etcd;
    private final Vips vips;
    private final Changes.Memo<List<ApiServer>> all;

    public ApiServers(SimulatedFleet fleet, EtcdClusters etcd, Vips vips, Changes changes) {
        this.all = changes.new Memo<>();
        this.fleet = fleet;
        this.etcd = etcd;
        this.vips = vips;
    }

    public static ApiServers in(SimulatedFleet fleet) {
        return FleetParts.of(fleet).service(ApiServers.class);
    }

    /** Every apiserver that answers: it runs, can be reached, and has an etcd with a quorum. */
    public List<ApiServer> all() {
        return all.get(this::look);
    }

    private List<ApiServer> look() {
        var all = new ArrayList<ApiServer>();
        for (var host : FleetParts.of(fleet).hosts.of("kube-apiserver")) {
            if (host.reachable()) {
                Processes.of(host, "kube-apiserver").forEach(l -> of(host, l).ifPresent(all::add));
            }
        }
        return all;
    }

    /** The apiservers that a host trusts: its own first, then those that share its endpoint, then those that it knows by name. */
    public List<ApiServer> of(SimulatedHost host) {
        return all().stream()
                .filter(server -> !Trust.differ(host, server.host(), "ca.crt"))
                .sorted(Comparator.<ApiServer, Boolean>comparing(server -> server.host() != host)
                        .thenComparing(server -> !sharesEndpoint(server, host))
                        .thenComparing(server -> !isNamed(server, host)))
                .toList();
    }

    /** Whether a host knows an apiserver by its endpoint or its name. A shared CA alone does not make them one cluster. */
    public static boolean isKnown(ApiServer server, SimulatedHost host) {
        return sharesEndpoint(server, host) || isNamed(server, host);
    }

    private static boolean sharesEndpoint(ApiServer server, SimulatedHost host) {
        return endpoint(server.host()).equals(endpoint(host));
    }

    private static boolean isNamed(ApiServer server, SimulatedHost host) {
        return host.text("/etc/hosts").contains(server.host().address() + " ");
    }

    private static String endpoint(SimulatedHost host) {
        var kubeconfig = host.text(Kubelet.KUBECONFIG);
        int at = kubeconfig.indexOf("server:");
        return at < 0 ? "" : kubeconfig.substring(at, Math.max(at, kubeconfig.indexOf('\n', at)));
    }

    /** Whether a host has gone over to another cluster than the one with these objects. */
    boolean isElsewhere(SimulatedHost host, ApiObjects objects) {
        var own = all().stream()
                .filter(server -> server.etcd().objects == objects)
                .toList();
        return (!own.isEmpty() && own.stream().allMatch(server -> Trust.differ(host, server.host(), "ca.crt")))
                || (own.size() < all().size() && of(host).stream().limit(1).anyMatch(server -> !own.contains(server)));
    }

    public Optional<ApiServer> at(SimulatedHost from, String hostPort) {
        int colon = hostPort.lastIndexOf(':');
        var address = hostPort.substring(0, colon).replaceAll("[\\[\\]]", "");
        return at(from, address, Integer.parseInt(hostPort.substring(colon + 1)));
    }

    /** The apiserver that answers a host at an address, which may be that of the host's own proxy. */
    public Optional<ApiServer> at(SimulatedHost from, String address, int port) {
        if (address.equals(NodeProxies.ADDRESS)
                && !NodeProxies.exist(fleet, port)) { // somebody else's proxy is a static pod of that name
            var proxy = from.below(StaticPods.FOLDER).stream().anyMatch(path -> path.contains("proxy"));
            return of(from).stream()
                    .filter(server -> proxy || (server.host() == from && server.port() == port))
                    .findFirst();
        }
        return address.equals(NodeProxies.ADDRESS) && NodeProxies.exist(fleet, port)
                ? all().stream()
                        .filter(server -> NodeProxies.leads(from, port, server))
                        .findFirst()
                : at(address, port);
    }

    /** The apiserver that answers for an address: a host's own, the one behind a VIP, or any behind an address nobody here has. */
    public Optional<ApiServer> at(String address, int port) {
        var own =
                fleet.hosts().stream().filter(h -> h.address().equals(address)).findFirst();
        if (own.isPresent()) {
            return of(own.get()).stream()
                    .filter(s -> (s.host() == own.get() && s.port() == port)
                            || (own.get().reachable() && Vips.balances(own.get(), port)))
                    .findFirst();
        }
        if (vips.known(address)) {
            var holder = vips.holder(address);
            return holder.isPresent() && Vips.balances(holder.get(), port)
                    ? of(holder.get()).stream()
                            .filter(server -> Vips.leads(holder.get(), server))
                            .findFirst()
                    : Optional.empty();
        }
        return all().stream().findFirst();
    }

    private Optional<ApiServer> of(SimulatedHost host, Launch launch) {
        var port = launch.flag("secure-port");
        var client = launch.flag("etcd-certfile");
        if ((!client.isEmpty() && !host.file(client).isFile()) || Token.hasIssuerTwice(launch)) {
            return Optional.empty();
        }
        if (launch.argv().stream()
                .map(word -> word.substring(word.indexOf('=') + 1))
                .anyMatch(path -> path.startsWith(ControlPlaneFiles.FOLDER)
                        && !host.file(launch.onHost(path)).exists())) {
            return Optional.empty();
        }
        var own = launch.flag("tls-cert-file");
        if (Stream.of(client, own.isEmpty() ? Trust.PKI + "apiserver.crt" : own)
                .anyMatch(HostParts.of(host).validity::expired)) {
            return Optional.empty();
        }
        var manifest = host.text(StaticPods.FOLDER + "/kube-apiserver.yaml");
        var version = VERSION.matcher(manifest);
        var tag = version.find() ? version.group(1) : "v" + KubernetesPrograms.version(host, "kube-apiserver");
        return List.of(launch.flag("etcd-servers").split(",")).stream()
                .flatMap(url -> etcd.at(url, host).stream())
                .map(EtcdClusters.Running::cluster)
                .filter(etcd::hasQuorum)
                .findFirst()
                .map(c -> new ApiServer(host, port.isEmpty() ? 6443 : Integer.parseInt(port), c, tag));
    }

    /** The objects of the cluster that a host belongs to, for a program that fails without them. */
    public static ApiObjects objects(SimulatedHost host) {
        return in(host.fleet()).of(host).stream()
                .findFirst()
                .filter(_ -> !NodeProxies.cutOff(host))
                .orElseThrow(() -> new OpFailure(1, "the API does not answer"))
                .etcd()
                .objects;
    }
}
