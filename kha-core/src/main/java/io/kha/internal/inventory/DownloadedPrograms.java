package io.kha.internal.inventory;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.internal.releases.Architecture;
import io.kha.internal.releases.Artifact;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.releases.ReleaseFile;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.Inventory.Binaries;
import io.kha.transport.Content;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Adds downloaded programs to the files that a definition names, so that steps find them as they find those of a folder. A program that was
 * not downloaded has its name there and no content: the steps' reads depend on the names, and no plan that sends such a program is valid.
 */
public final class DownloadedPrograms {
    private static final String NO_DIGEST = "0".repeat(64);

    /** Those that containerd, the bridge and flannel call. */
    private static final List<String> PLUGINS = List.of("loopback", "bridge", "host-local", "portmap");

    private final InventoryReader reader;
    private final Cluster cluster;
    private final Inventory local;
    private final List<Artifact> artifacts;

    public DownloadedPrograms(InventoryReader reader, Cluster cluster) {
        this.reader = reader;
        this.cluster = cluster;
        this.local = reader.read(cluster);
        this.artifacts = Artifacts.of(cluster).stream()
                .filter(artifact ->
                        artifact != Artifact.ETCD || !local.programs().containsKey("etcd"))
                .toList();
    }

    /** What is downloaded for the hosts that need it. */
    public List<Artifact> artifacts() {
        return artifacts;
    }

    /** The inventory for calls that send no program. */
    public Inventory named() {
        var programs = new TreeMap<String, Content.Local>();
        artifacts.forEach(artifact -> name(ReleaseFile.of(cluster, artifact, Architecture.AMD64), programs));
        return new Inventory(
                local.binaries().plus(Binaries.of(programs)), local.archives(), local.charts(), local.downloaded());
    }

    private static void name(ReleaseFile file, Map<String, Content.Local> programs) {
        file.programs().keySet().forEach(name -> programs.put(name, new Content.Local(Path.of(name), 0, NO_DIGEST)));
    }

    /**
     * The inventory with these files. It is mixed even for one architecture, so that a step reads and decides the same whatever else a cache
     * has.
     */
    public Inventory with(Collection<ReleaseFile> files, ReleaseSource source) throws InterruptedException {
        var digests = new TreeMap<String, String>();
        var each = new EnumMap<Architecture, Binaries>(Architecture.class);
        for (var architecture : Architecture.values()) {
            if (files.stream().anyMatch(file -> file.architecture() == architecture)) {
                each.put(architecture, of(architecture, files, source, digests));
            }
        }
        var binaries = named().binaries().plus(MixedInventory.of(each));
        var charts = new TreeMap<>(local.charts());
        for (var chart : Artifacts.charts(cluster).entrySet()) {
            if (source instanceof ReleaseSites sites
                    && sites.has(chart.getValue())) { // a bundle has them by their repositories
                var file = sites.fetch(chart.getValue());
                var archive =
                        new Content.Local(file.file(), file.file().toFile().length(), file.sha256());
                charts.put(chart.getKey(), new Inventory.Chart(archive, ""));
                digests.put(chart.getValue().id(), file.sha256());
            }
        }
        var names = artifacts.stream().map(Artifact::name).collect(Collectors.toSet());
        return new Inventory(binaries, local.archives(), charts, new Inventory.Downloaded(names, digests));
    }

    private Binaries of(
            Architecture architecture, Collection<ReleaseFile> files, ReleaseSource source, Map<String, String> digests)
            throws InterruptedException {
        var programs = new TreeMap<String, Content.Local>();
        var lacking = new TreeMap<String, Content.Local>();
        try {
            for (var artifact : artifacts) {
                var file = ReleaseFile.of(cluster, artifact, architecture).orEarlier(files::contains);
                if (files.contains(file)) {
                    var got = source.get(file);
                    add(file, got.path(), programs);
                    digests.put(file.id(), got.sha256());
                } else {
                    name(file, lacking);
                }
            }
            return reader.inspected(programs).plus(Binaries.of(lacking));
        } catch (IOException e) {
            throw InventoryReader.unreadable(e);
        }
    }

    private void add(ReleaseFile file, Path path, Map<String, Content.Local> programs) throws IOException {
        var lacking = new TreeSet<String>();
        if (file.artifact() == Artifact.CNI) {
            reader.plugins(programs, path);
            PLUGINS.stream()
                    .filter(name -> !programs.containsKey("cni/" + name))
                    .forEach(lacking::add);
        }
        for (var program : file.programs().entrySet()) {
            var found = file.artifact().isArchive() ? path.resolve(program.getValue()) : path;
            if (Files.isRegularFile(found)) {
                programs.put(program.getKey(), reader.content(found));
            } else if (!program.getKey().equals("etcdutl")) { // which came with etcd 3.5
                lacking.add(program.getValue());
            }
        }
        if (!lacking.isEmpty()) {
            throw ErrorCode.INVALID_FILE.exception(
                    "the archive " + file.id() + " has no binary " + String.join(", ", lacking),
                    "check that the mirror has the original file, or set another version of " + file.artifact());
        }
    }
}
