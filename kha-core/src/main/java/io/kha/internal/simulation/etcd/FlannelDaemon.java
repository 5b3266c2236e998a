package io.kha.internal.simulation.etcd;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.simulation.base.Json;
import io.kha.internal.util.Ip;
import io.kha.testing.Daemon;
import io.kha.testing.Launch;
import io.kha.testing.SimulatedHost;
import java.util.stream.Stream;

/** flanneld: leases a subnet of the network in etcd, and writes it into a file. */
public final class FlannelDaemon implements Daemon {
    /** Stands for the kernel's bridge, and has its address. */
    public static final String BRIDGE = "/var/lib/docker/network/docker0";

    @Override
    public void started(SimulatedHost host, Launch launch) {
        var prefix = launch.flag("etcd-prefix");
        Stream.of(launch.flag("etcd-endpoints").split(","))
                .flatMap(url -> EtcdClusters.in(host.fleet()).at(url, host).stream())
                .map(member -> member.cluster().keys)
                .filter(keys -> keys.containsKey(prefix + "/config"))
                .findFirst()
                .ifPresent(keys -> {
                    var config = Json.read(keys.getOrDefault(prefix + "/config", ""));
                    int length = config.path("SubnetLen").asInt(0);
                    var subnet = Ip.network(asText(config.path("Network")))
                            .orElseThrow()
                            .getLower()
                            .withoutPrefixLength()
                            .increment((host.fleet().hosts().indexOf(host) + 1L) << (32 - length));
                    keys.put(prefix + "/subnets/" + subnet + "-" + length, "{\"PublicIP\":\"" + host.address() + "\"}");
                    host.write(
                            launch.flag("subnet-file"),
                            "FLANNEL_SUBNET=" + subnet.increment(1) + "/" + length + "\nFLANNEL_MTU=1450\n");
                });
    }

    @Override
    public State state(SimulatedHost host, Launch launch) {
        return host.file(launch.flag("subnet-file")).isFile() ? State.ACTIVE : State.ACTIVATING;
    }

    /** kha's script {@code docker-bridge}. */
    public static void bridge(SimulatedHost host) {
        host.write(
                BRIDGE,
                Json.read(host.text("/etc/docker/daemon.json")).path("bip").asString(""));
    }
}
