package io.kha.internal.operations;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.InvalidClusterException;
import io.kha.KhaException;
import io.kha.Programs;
import io.kha.internal.adoption.FoundAccess;
import io.kha.internal.adoption.FoundAddons;
import io.kha.internal.adoption.FoundChoices;
import io.kha.internal.adoption.FoundCluster;
import io.kha.internal.adoption.FoundDefinition;
import io.kha.internal.adoption.FoundFiles;
import io.kha.internal.adoption.FoundNodes;
import io.kha.internal.adoption.FoundOwn;
import io.kha.internal.adoption.FoundPools;
import io.kha.internal.adoption.HostSettings;
import io.kha.internal.adoption.Losses;
import io.kha.internal.adoption.Neighbours;
import io.kha.internal.adoption.NodeFiles;
import io.kha.internal.adoption.Obstacles;
import io.kha.internal.engine.Engine;
import io.kha.internal.engine.FailureRemedies;
import io.kha.internal.model.ClusterParts;
import io.kha.internal.recipe.backup.TimerFiles;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.drift.EditsImport;
import io.kha.internal.recipe.hardening.HostHardened;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.CopiedFiles;
import io.kha.internal.recipe.state.DefinedFiles;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.render.ContentNames;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.step.Inventory;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads the definition of a cluster of kubeadm: first the API through one master, then every node.
 *
 * @param entry stands for the cluster until it is known, and has only that master
 * @param referenced the settings for which the cluster's history has a reference, such as a file's name
 */
public record AdoptionRun(Engine engine, Cluster entry, Set<String> referenced) {
    public EditsImport.Result run() throws InterruptedException {
        try {
            return read();
        } catch (UnknownRead u) {
            throw refusal(List.of(unread(u)));
        } catch (InvalidClusterException e) {
            throw refusal(e.diagnostics());
        }
    }

    private Host master() {
        return entry.masters().getFirst();
    }

    private EditsImport.Result read() throws InterruptedException {
        var first = engine.read(
                entry,
                List.of(master(), Fleet.API),
                host -> host.equals(Fleet.API)
                        ? Lists.concat(FoundCluster.READS, FoundAddons.READS)
                        : Lists.with(
                                Lists.concat(
                                        TimerFiles.SETTINGS, FoundAccess.READS, FoundOwn.READS, ContentNames.SOURCES),
                                Credentials.ADMIN,
                                Ownership.CLAIM,
                                DefinedFiles.NOTE,
                                HostHardened.NOTE));
        if (!first.seen(master()).get(Credentials.ADMIN).isFile()) {
            throw refusal(List.of(noMaster("name a master of the cluster").withCode(ErrorCode.NOT_BUILT)));
        }
        var found = FoundCluster.of(first.seen(Fleet.API));
        require(Obstacles.of(found));
        var masters = withPort(found.hosts(true));
        var workers = withPort(found.hosts(false));
        var hosts = Lists.concat(masters, workers);
        Function<Host, List<Read<?>>> usual =
                host -> Lists.concat(NodeFiles.reads(masters.contains(host)), HostSettings.FURTHER);
        // Only a kubelet's flags tell where the file of its pool is.
        var fleet = engine.read(
                entry,
                hosts,
                usual,
                seen -> List.copyOf(Known.orEmpty(() -> new NodeFiles(seen).poolFile()).stream()
                        .toList()));
        var nodes = new ArrayList<NodeFiles>();
        var obstacles = new ArrayList<Diagnostic>();
        var losses = new ArrayList<Diagnostic>();
        for (var host : hosts) {
            try {
                var node = new NodeFiles(fleet.seen(host));
                usual.apply(host).forEach(node.seen()::get);
                node.poolFile().ifPresent(node.seen()::get);
                nodes.add(node);
            } catch (UnknownRead u) {
                if (masters.contains(host)) {
                    obstacles.add(unread(u));
                } else {
                    losses.add(Diagnostic.warning(
                                    host.name(),
                                    "the worker's own settings are unknown",
                                    "make the host reachable, or take it out of the definition")
                            .withDetail(": ", String.valueOf(u.getMessage())));
                }
            }
        }
        var ofMasters = nodes.stream()
                .filter(node -> masters.contains(node.seen().host()))
                .toList();
        obstacles.addAll(Obstacles.of(found, ofMasters));
        require(obstacles);
        var claim = first.seen(master()).text(Ownership.CLAIM.path()).strip();
        if (!claim.isEmpty()) {
            losses.add(
                    Diagnostic.warning(
                                    claim,
                                    "kha already manages this cluster",
                                    "use the cluster's original definition if you have it")
                            .withDetail(
                                    ". ",
                                    "Adoption cannot read back the order of the masters, nginx's settings, a network other than the bridge, or the source of the binaries"));
        }
        var cluster = FoundDefinition.of(
                claim.isEmpty() ? FoundDefinition.name(found) : claim, found, masters, workers, nodes, entry.wording());
        cluster = ClusterParts.asBuilt(cluster, ClusterParts.builtWith(first.cluster()));
        if (claim.isEmpty()) { // on kha's own nodes these are edits, and importing them would restart kubelets
            cluster = FoundNodes.added(cluster, nodes);
        }
        cluster = FoundPools.added(cluster, found, nodes, losses::add);
        cluster = FoundChoices.added(cluster, found);
        if (claim.isEmpty() && Artifacts.existFor(cluster.kubernetes())) {
            cluster = cluster.with(c -> c.programs(Programs.apt())); // downloads, for new hosts and upgrades
        }
        cluster = FoundAddons.added(cluster, first.seen(Fleet.API), losses::add);
        cluster = FoundOwn.withEncryption(cluster, first.seen(master()), losses::add);
        cluster = FoundAccess.added(cluster, first.seen(master()), losses::add);
        if (!claim.isEmpty()) {
            cluster = withOwnEtcd(FoundOwn.added(cluster, first.seen(master())), first.seen(master()));
        }
        cluster = withTimer(cluster, first.seen(master()));
        if (claim.isEmpty()) {
            var edits = new EditsRun(engine, cluster, cluster).run(false, Inventory.EMPTY);
            cluster = edits.cluster();
            losses.addAll(edits.warnings());
        } else {
            cluster = withFiles(cluster, first.seen(master()), nodes, losses::add);
        }
        losses.addAll(Losses.of(found, cluster, nodes, Set.of()));
        Neighbours.masterAsEndpoint(found, cluster, nodes).ifPresent(losses::add);
        losses.addAll(0, Diagnostics.all(ErrorCode.INVALID_DEFINITION, cluster.warnings()));
        return new EditsImport.Result(cluster, losses);
    }

    private Diagnostic noMaster(String remedy) throws InterruptedException {
        var kubeconfig = Read.secret(Roles.KUBELET.path());
        var manifest = Apiservers.manifest("kube-apiserver");
        var host = ofMaster(List.of(kubeconfig, manifest));
        if (host.get(kubeconfig).secret() == null || host.get(manifest).exists()) {
            return Diagnostic.error(master().name(), "the host has no " + Credentials.ADMIN.path(), remedy);
        }
        var server = Roles.server(host, Roles.KUBELET);
        return Diagnostic.error(master().name(), "the host is a worker", remedy)
                .withDetail(
                        ". ", server.map("Its kubelet uses the API at "::concat).orElse(""));
    }

    private Cluster withOwnEtcd(Cluster cluster, Seen master) throws InterruptedException {
        var members = FoundOwn.members(cluster, master);
        if (members.isEmpty()) {
            return cluster;
        }
        var formed = Read.file(Notes.ETCD_FORMED);
        var fleet = engine.read(entry, members, _ -> List.of(formed, FoundOwn.UNIT));
        var member = fleet.seen(fleet.answering(members).stream().findFirst().orElse(members.getFirst()));
        return member.get(formed).exists()
                ? FoundOwn.withEtcd(cluster, members, member.text(FoundOwn.UNIT.path()))
                : cluster;
    }

    private static Cluster withTimer(Cluster cluster, Seen master) {
        return TimerFiles.found(master)
                .filter(found -> !found.equals(TimerFiles.DEFAULT)
                        && cluster.etcd().existing().isEmpty())
                .map(found -> cluster.with(c -> c.maintenance(m -> m.snapshots(found))))
                .orElse(cluster);
    }

    /** A note names the folders, and only these tell the names of their files. */
    private Cluster withFiles(Cluster cluster, Seen notes, List<NodeFiles> nodes, Consumer<Diagnostic> warnings)
            throws InterruptedException {
        var noted = DefinedFiles.noted(notes);
        var reads = FoundFiles.reads(cluster, noted, ofMaster(FoundFiles.listings(noted)));
        var kinds = new FoundFiles.Kinds(
                path -> DefinedFiles.isSecret(notes, path),
                path -> DefinedFiles.isSecret(notes, path) ? CopiedFiles.isNoted(notes, path) : isReferenced(path),
                (path, mode) -> CopiedFiles.hadAutomaticMode(notes, path, mode));
        return new FoundFiles(cluster, nodes.getFirst(), reads, ofMaster(List.copyOf(reads)), kinds)
                .added(notes.get(HostHardened.NOTE).exists(), warnings);
    }

    /** Earlier releases noted no copies on the hosts, so only the history tells that a file's text was not in the definition. */
    private boolean isReferenced(String path) {
        var name = path.substring(path.lastIndexOf('/') + 1);
        return ControlPlaneFiles.isOne(path)
                ? referenced.stream().anyMatch(it -> it.startsWith("kubeadm.files.") && it.endsWith("." + name))
                : referenced.contains("system.files." + path);
    }

    private Seen ofMaster(List<Read<?>> reads) throws InterruptedException {
        return engine.read(entry, List.of(master()), _ -> reads).seen(master());
    }

    private List<Host> withPort(List<Host> hosts) {
        return hosts.stream().map(host -> host.port(master().port())).toList();
    }

    static Diagnostic unread(UnknownRead u) {
        return u.code().error(u.host().name(), String.valueOf(u.getMessage()), FailureRemedies.of(u));
    }

    private void require(List<Diagnostic> obstacles) {
        if (!obstacles.isEmpty()) {
            throw refusal(obstacles);
        }
    }

    private KhaException refusal(List<Diagnostic> problems) {
        return KhaException.listing("the cluster of " + master() + " cannot be adopted", problems);
    }
}
