package io.kha.testing;

import io.kha.Cluster;
import io.kha.internal.releases.SystemAddon;
import io.kha.internal.simulation.etcd.EtcdClusters;
import io.kha.internal.simulation.objects.ApiPath;
import io.kha.internal.step.Inventory;
import io.kha.transport.ContainerSpec;
import io.kha.transport.Content;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** Hosts as a released kha left them, with what their API has: recorded on the lab by HostsRecordingTest. */
public final class ReleasedHosts {
    private final Cluster cluster;
    private final String folder;
    private final JsonNode facts;

    public ReleasedHosts(Cluster cluster) throws IOException {
        this.cluster = cluster;
        this.folder = "/released/" + cluster.kubernetes() + "/";
        try (var in = new GZIPInputStream(open("facts.json.gz"))) {
            facts = new ObjectMapper().readTree(in);
        }
    }

    private InputStream open(String file) {
        return ReleasedHosts.class.getResourceAsStream(folder + file);
    }

    /** What the controller had to send. */
    public Inventory inventory() {
        var programs = new HashMap<String, Content.Local>();
        facts.at("/inventory/programs").properties().forEach(p -> programs.put(p.getKey(), local(p.getValue())));
        var machines = new HashMap<String, String>();
        facts.at("/inventory/machines")
                .properties()
                .forEach(m -> machines.put(m.getKey(), m.getValue().asString()));
        var archives = new ArrayList<Inventory.Archive>();
        facts.at("/inventory/archives")
                .forEach(a ->
                        archives.add(new Inventory.Archive(local(a.path("file")), texts(a.path("images")), Map.of())));
        return new Inventory(programs, machines, archives);
    }

    private static Content.Local local(JsonNode file) {
        return new Content.Local(
                Path.of(file.path("file").asString()),
                file.path("size").asLong(),
                file.path("sha256").asString());
    }

    private static List<String> texts(JsonNode list) {
        var texts = new ArrayList<String>();
        list.forEach(t -> texts.add(t.asString()));
        return texts;
    }

    /** The hosts, booted from their recorded disks. */
    public SimulatedFleet fleet() throws IOException {
        var fleet = SimulatedFleet.of(cluster);
        var recorded = Instant.parse(facts.path("recorded").asString());
        fleet.advance(Duration.between(fleet.clock().instant(), recorded));
        for (var host : fleet.hosts()) {
            host.parts().dockerDriver = "cgroupfs"; // Docker's own choice on the lab
            packages(host);
            files(host);
            programs(host);
        }
        reboot(fleet); // Docker runs
        for (var host : fleet.hosts()) {
            for (var archive : inventory().archives()) {
                archive.images()
                        .forEach(image -> host.addImage(cluster.runtime().engine(), image));
            }
            host(host).path("containers").forEach(c -> host.parts().containers.run(spec(c)));
        }
        reboot(fleet); // kubelets find etcd
        fleet.changing(() -> objects(fleet));
        return fleet;
    }

    private static void reboot(SimulatedFleet fleet) {
        fleet.hosts().forEach(fleet::crash);
        fleet.hosts().forEach(fleet::boot);
    }

    private JsonNode host(SimulatedHost host) {
        return facts.path("hosts").path(host.name());
    }

    private void packages(SimulatedHost host) {
        for (var line : texts(host(host).path("packages"))) {
            var name = line.split(" ")[0];
            if (host.parts().packages.offered(name).isPresent()) {
                host.install(name, "*");
            }
            if (name.equals("docker.io")) {
                host.install("docker-cli", "*"); // in Debian 12 the program docker is in docker.io
            }
        }
    }

    private void files(SimulatedHost host) throws IOException {
        try (var tar = new TarArchiveInputStream(new GZIPInputStream(open(host.name() + ".tar.gz")))) {
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                var path = "/" + entry.getName().replaceFirst("/$", "");
                var mode = String.format("%04o", entry.getMode() & 07777);
                var owner = entry.getUserName() + ":" + entry.getGroupName();
                owner.lines().flatMap(o -> List.of(o.split(":")).stream()).forEach(host.parts().files::addUser);
                if (entry.isDirectory()) {
                    host.parts().files.mkdir(path, mode, owner);
                } else if (entry.isSymbolicLink()) {
                    host.link(path, entry.getLinkName());
                } else {
                    host.write(path, mode, owner, tar.readAllBytes());
                }
            }
        }
    }

    /** Their files are too large to be kept; they say their version, and have the digest that they had. */
    private void programs(SimulatedHost host) {
        for (var line : texts(host(host).path("programs"))) {
            var parts = line.split(" ");
            var says = "simulated " + parts[3] + " " + cluster.kubernetes() + "\n";
            host.parts().files.write(parts[3], parts[1], parts[2], says.getBytes(StandardCharsets.UTF_8), parts[4]);
        }
    }

    private static ContainerSpec spec(JsonNode container) {
        Map<String, String> mounts = new HashMap<>();
        for (var bind : texts(container.at("/HostConfig/Binds"))) {
            int colon = bind.indexOf(':');
            mounts.put(bind.substring(0, colon), bind.substring(colon + 1));
        }
        Map<String, String> labels = new HashMap<>();
        container.at("/Config/Labels").properties().forEach(l -> {
            if (l.getKey().startsWith("io.kha.")) {
                labels.put(l.getKey(), l.getValue().asString());
            }
        });
        return new ContainerSpec(
                container.path("Name").asString().substring(1),
                container.at("/Config/Image").asString(),
                texts(container.at("/Config/Cmd")),
                mounts,
                labels);
    }

    private void objects(SimulatedFleet fleet) {
        var etcd = EtcdClusters.in(fleet).running().getFirst().cluster();
        for (var each : facts.path("objects")) {
            var object = (ObjectNode) each.path("object").deepCopy();
            etcd.objects.put(
                    new ApiPath(
                            object.path("apiVersion").asString(),
                            object.at("/metadata/namespace").asString(),
                            each.path("resource").asString(),
                            object.at("/metadata/name").asString(),
                            "",
                            Map.of()),
                    object);
        }
        // The recording left out the ServiceAccounts, and the roles and bindings that are named system:*.
        for (var path : List.of(
                SystemAddon.KUBE_PROXY.path("ServiceAccount"),
                SystemAddon.DNS.path("ServiceAccount"),
                SystemAddon.DNS.path("ClusterRole"),
                SystemAddon.DNS.path("ClusterRoleBinding"))) {
            etcd.objects.put(ApiPath.of(path), new ObjectMapper().createObjectNode());
        }
    }
}
