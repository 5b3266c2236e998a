package io.kha.internal.recipe.binaries;

import io.kha.Cluster;
import io.kha.ConfigFile;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.internal.recipe.base.Service;
import io.kha.internal.recipe.base.Settled;
import io.kha.internal.recipe.runtime.RuntimeReady;
import io.kha.internal.recipe.state.Machine;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.render.AdmissionPlugins;
import io.kha.internal.render.ApiserverProxy;
import io.kha.internal.render.DigestDropIn;
import io.kha.internal.render.Flanneld;
import io.kha.internal.render.HardenedFiles;
import io.kha.internal.render.HostFileReaders;
import io.kha.internal.render.NodeFlags;
import io.kha.internal.render.ProxyFiles;
import io.kha.internal.render.UnitFiles;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Fingerprints;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Matches;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A program of a cluster from binaries on one host: its reads, its state, and the operations that give it its settings. */
public record HostUnit(UnitProgram program, Host host, Cluster cluster, Inventory inventory) {
    private static final Read.Unit RESOLVED = new Read.Unit("systemd-resolved.service");
    private static final Pattern SENT = Pattern.compile("(?m)^ExecStart=(" + ProgramsPlaced.FOLDER + "\\S+)");

    public static List<UnitProgram> programs(Host host, Cluster cluster) {
        return Stream.of(UnitProgram.values())
                .filter(program -> program.hosts(cluster).contains(host))
                .toList();
    }

    private static boolean runs(UnitProgram program, Cluster cluster) {
        return program != UnitProgram.PROXY || cluster.serviceProxy().isKubeProxy();
    }

    public static List<HostUnit> of(List<UnitProgram> programs, Host host, Fleet fleet) {
        return programs.stream()
                .filter(program -> runs(program, fleet.cluster()))
                .map(program -> new HostUnit(
                        program,
                        host,
                        program == UnitProgram.CONTROLLER_MANAGER
                                ? RotationNote.withSigner(fleet.seen(host), fleet)
                                : fleet.cluster(),
                        fleet.inventory()))
                .toList();
    }

    public static List<Read<?>> reads(List<UnitProgram> programs, Scope scope) {
        return programs.stream()
                .filter(program -> runs(program, scope.cluster()))
                .flatMap(program ->
                        new HostUnit(program, scope.host(), scope.cluster(), scope.inventory()).reads().stream())
                .toList();
    }

    /** The operations that give programs their settings; {@code known} is false for a plan that cannot ask the runtime yet. */
    public static List<Op> ops(List<HostUnit> units, Seen seen, boolean known) {
        return units.stream()
                .flatMap(unit -> unit.ops(seen, known).stream())
                .distinct() // they share a file
                .toList();
    }

    private Stream<Read.File> certificates() {
        return UnitCertificates.of(program, host, cluster).stream().map(leaf -> Read.file(leaf.certificate()));
    }

    private Stream<Read.File> proxy() {
        return ApiserverProxy.of(cluster).filter(_ -> program == UnitProgram.APISERVER).stream()
                .map(_ -> Read.file(ProxyFiles.PACKAGES));
    }

    private Service service(String path, NodeFlags.Found found, List<String> uses) {
        return new Service(program.unit(), UnitFiles.of(program, path, cluster, host, found), List.of(), uses);
    }

    private List<Read<?>> reads() {
        var reads = new ArrayList<>(
                service(ProgramsPlaced.path(program, cluster, inventory), NodeFlags.Found.NOTHING, List.of())
                        .reads());
        reads.addAll(Machine.reads(inventory));
        certificates().forEach(reads::add);
        reads.add(health().read());
        if (program == UnitProgram.KUBELET) {
            reads.addAll(List.of(RESOLVED, RuntimeReady.driver(cluster)));
        }
        proxy().forEach(reads::add);
        if (program == UnitProgram.FLANNELD) {
            reads.add(Read.text(Flanneld.SUBNET));
        }
        return reads;
    }

    public UnitHealth health() {
        return new UnitHealth(program, host, cluster);
    }

    /** Whether the unit is missing or was stopped. A program that ends again and again is not off. */
    boolean isOff(Seen seen) {
        return List.of("inactive", "failed").contains(seen.unit(program.unit()).active());
    }

    /** The digests of what the program reads at its start, without those of the definition's files that it does not get. */
    private List<String> uses(Seen seen, BiPredicate<String, ConfigFile> gets) {
        var uses = new ArrayList<>(
                certificates().map(file -> seen.get(file).sha256()).toList());
        Stream.of(Kubeadm.Component.values())
                .filter(component -> component.name().equals(program.name()))
                .flatMap(component -> HostFileReaders.paths(cluster, host, component).stream())
                .forEach(path -> {
                    var file = Objects.requireNonNull(cluster.system().files().get(path));
                    if (gets.test(path, file)) {
                        // The certificates salt a copy's digest. Its fingerprint would restart existing units.
                        var digest = file.content().sha256();
                        boolean secret = file.content() instanceof Content.Hidden && !file.isPrivateCopy();
                        uses.add(secret ? Fingerprints.of(digest, cluster.name()) : digest);
                    }
                });
        proxy().forEach(file -> uses.add(seen.get(file).sha256()));
        return uses;
    }

    /**
     * Restarts the program with its present files if it has other certificates, unless it was stopped. The digest is of those files, so an
     * apply restarts it again only for an edit.
     */
    public List<Op> restartAsItIs(Seen seen) {
        var uses = uses(
                seen,
                (path, file) -> seen.file(path).sha256().equals(file.content().sha256()));
        if (program == UnitProgram.KUBELET) {
            uses.add(RuntimeReady.cgroupDriver(seen, cluster));
        }
        var ops = new Service(program.unit(), presentFiles(seen), List.of(), uses).started(seen, false);
        var health = presentHealth(seen);
        return isOff(seen) || (ops.isEmpty() && health.isWell(seen)) ? List.of() : Lists.with(ops, health.await());
    }

    List<Op> startAsItIs(Seen seen) {
        return seen.unit(program.unit()).exists() && isOff(seen)
                ? List.of(
                        new Op.Unit(program.unit(), Op.Unit.Action.START),
                        presentHealth(seen).await())
                : List.of();
    }

    private Map<String, String> presentFiles(Seen seen) {
        var binary = ProgramsPlaced.path(program, cluster, inventory);
        var files = new TreeMap<>(
                service(binary, NodeFlags.Found.NOTHING, List.of()).files());
        files.replaceAll((path, _) -> seen.text(path));
        return files;
    }

    private UnitHealth presentHealth(Seen seen) {
        return new UnitHealth(
                program,
                host,
                cluster,
                Optional.of(String.join("\n", presentFiles(seen).values())));
    }

    /** The texts that kha wrote last, as their digest on the host proves; none if the definition has changed them since. */
    public Map<String, String> written(Seen seen) {
        var path = Matches.of(SENT, seen.text(program.unitPath()))
                .findFirst()
                .orElse(ProgramsPlaced.path(program, cluster, inventory));
        var service = wanted(path, seen, true);
        return seen.text(DigestDropIn.path(program.unit())).contains(service.digest()) ? service.files() : Map.of();
    }

    private Service wanted(String path, Seen seen, boolean known) {
        var uses = uses(seen, (_, _) -> true);
        var found = NodeFlags.Found.NOTHING;
        if (program == UnitProgram.KUBELET) {
            found = new NodeFlags.Found(
                    known ? RuntimeReady.cgroupDriver(seen, cluster) : found.cgroupDriver(),
                    seen.get(RESOLVED).isActive(),
                    Optional.empty());
            uses.add(known ? found.cgroupDriver() : "");
        }
        var service = service(path, found.heldAt(Pending.heldVersion(program, seen, cluster)), uses);
        return program == UnitProgram.APISERVER ? withPluginsInUse(service, seen) : service;
    }

    /** An API server that lacks only NodeRestriction gets it when it restarts for another reason. */
    private Service withPluginsInUse(Service service, Seen seen) {
        var files = new TreeMap<>(service.files());
        files.replaceAll((_, text) -> AdmissionPlugins.asDefined(text, cluster));
        var former = new Service(service.unit(), files, service.executable(), service.uses());
        return seen.text(DigestDropIn.path(program.unit())).contains(former.digest()) ? former : service;
    }

    private List<Op> ops(Seen seen, boolean known) {
        if (Settled.get(seen, Read.text(DigestDropIn.path(program.unit()))).isEmpty()) {
            return List.of(); // an earlier step of the plan starts the program
        }
        var path = ProgramsPlaced.path(program, seen, cluster, inventory);
        var service = wanted(path, seen, known);
        var ops = new ArrayList<>(service.ops(seen, HardenedFiles.mode(cluster)));
        ops.replaceAll(op -> known ? op : withoutDriver(op));
        var restart = new Op.Unit(program.unit(), Op.Unit.Action.RESTART);
        if (!isOff(seen) && seen.unit(program.unit()).digest().equals(service.digest())) {
            ops.remove(restart); // systemd starts a leader again that has lost its lease
        }
        if (ops.contains(restart)) {
            Matches.of(SENT, seen.text(program.unitPath()))
                    .filter(old -> !old.equals(path))
                    .forEach(old -> ops.add(new Op.Remove(old)));
            ops.add(health().await());
        }
        return List.copyOf(ops);
    }

    private static Op withoutDriver(Op op) {
        return op instanceof Op.WriteFile file
                        && file.content() instanceof Content.Text text
                        && text.text().contains(NodeFlags.Found.NOTHING.cgroupDriver())
                ? new Op.WriteFile(
                        file.path(), file.mode(), file.owner(), new Content.Later("the runtime's cgroup driver"))
                : op;
    }
}
