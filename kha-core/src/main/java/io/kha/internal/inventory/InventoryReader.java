package io.kha.internal.inventory;

import io.kha.AptPrograms;
import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.Programs;
import io.kha.internal.model.Charts;
import io.kha.internal.model.ClusterParts;
import io.kha.internal.releases.Architecture;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.Inventory.Binaries;
import io.kha.internal.userfiles.ProgramFolder;
import io.kha.internal.util.IoErrors;
import io.kha.internal.util.LocalPaths;
import io.kha.transport.Content;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds the files that hosts need on this machine, and their digests. */
public final class InventoryReader implements AutoCloseable {
    private static final List<String> OPTIONAL = List.of("etcd", "etcdctl", "etcdutl", "crictl");
    private static final String NO_IMAGES = " is not a Docker-style image archive: manifest.json is missing";

    private final LocalFiles cache;
    private final boolean shared;
    private final PackedCharts packed = new PackedCharts();

    /** Creates a reader with a cache of its own. */
    public InventoryReader() {
        this((Path) null);
    }

    /** The same, which leaves what it has read in the folder of a cache, if there is one. */
    public InventoryReader(@Nullable Path folder) {
        this.cache = new LocalFiles(folder);
        this.shared = false;
    }

    /** Creates a reader with a cache that outlives the reader. */
    public InventoryReader(LocalFiles cache) {
        this.cache = cache;
        this.shared = true;
    }

    /** Reads the programs and images of a cluster. */
    public Inventory read(Cluster cluster) {
        cache.requireOpen();
        if (ClusterParts.draft(cluster).forRenewal()) {
            throw ErrorCode.INVALID_CALL.exception(
                    "the definition was read for a certificate renewal, and may lack files that this call needs",
                    "read it with DefinitionFiles.read()");
        }
        try {
            var binaries = programs(cluster);
            var archives = new ArrayList<Inventory.Archive>();
            for (var path : archives(cluster)) {
                var archive = cache.images(path)
                        .orElseThrow(() -> ErrorCode.INVALID_FILE.exception(
                                path + NO_IMAGES, "create the archive with `docker save`"));
                archives.add(new Inventory.Archive(cache.content(path), archive.names(), archive.machines()));
            }
            var charts = new TreeMap<String, Inventory.Chart>();
            for (var chart : Charts.of(cluster)) {
                if (chart.path().isPresent()) {
                    var path = chart.path().get();
                    var archive = cache.content(Files.isDirectory(path) ? packed.of(path) : path);
                    var version = PackedCharts.version(archive.path()).orElse("");
                    charts.put(chart.name(), new Inventory.Chart(archive, version));
                }
            }
            return new Inventory(binaries, archives, charts, Inventory.Downloaded.NOTHING);
        } catch (IOException e) {
            throw unreadable(e);
        } catch (UncheckedIOException e) {
            throw unreadable(e);
        }
    }

    private Binaries programs(Cluster cluster) throws IOException {
        var paths = new ArrayList<Path>();
        cluster.etcd().programs().ifPresent(paths::add);
        cluster.addons().helm().ifPresent(paths::add);
        switch (cluster.programs()) {
            case Programs.Folder(var path) -> paths.add(path);
            case Programs.Archive(var path, var cni) -> {
                paths.add(path);
                cni.ifPresent(paths::add);
            }
            case AptPrograms _, Programs.Present _ -> {}
        }
        var each = new EnumMap<Architecture, Binaries>(Architecture.class);
        for (var architecture : Architecture.values()) {
            if (paths.stream().anyMatch(architecture::has)) {
                each.put(architecture, programs(cluster, architecture));
            }
        }
        return each.size() > 1
                ? MixedInventory.of(each)
                : programs(cluster, Architecture.AMD64); // which resolves to the only one
    }

    private Binaries programs(Cluster cluster, Architecture architecture) throws IOException {
        var programs = new TreeMap<String, Content.Local>();
        switch (cluster.programs()) {
            case Programs.Folder(var path) -> folder(programs, architecture.resolve(path), cluster);
            case Programs.Archive archive -> {
                folder(programs, cache.unpacked(architecture.resolve(archive.path()), this), cluster);
                if (archive.cni().isPresent()) {
                    var cni = architecture.resolve(archive.cni().get());
                    plugins(programs, Files.isDirectory(cni) ? cni : cache.unpacked(cni, this));
                }
            }
            case AptPrograms _, Programs.Present _ -> {}
        }
        if (cluster.etcd().programs().isPresent()) {
            var folder = architecture.resolve(cluster.etcd().programs().get());
            programs.remove("etcdutl");
            for (var name : Files.isRegularFile(folder.resolve("etcdutl"))
                    ? List.of("etcd", "etcdctl", "etcdutl")
                    : List.of("etcd", "etcdctl")) {
                programs.put(name, cache.content(folder.resolve(name)));
            }
        }
        if (cluster.addons().helm().isPresent()) {
            programs.put(
                    Charts.HELM,
                    cache.content(architecture.resolve(cluster.addons().helm().get())));
        }
        return inspected(programs);
    }

    /** A file with its size and digest. */
    public Content.Local content(Path file) throws IOException {
        return cache.content(file);
    }

    /** Reads the machine of each binary, and the release of etcd. */
    Binaries inspected(Map<String, Content.Local> programs) throws IOException {
        var machines = new TreeMap<String, String>();
        for (var program : programs.entrySet()) {
            var elf = Elf.of(program.getValue().path());
            if (!program.getKey().startsWith("cni/")) {
                elf.requireProgram();
            }
            elf.refuseCrlf();
            elf.machine().ifPresent(machine -> machines.put(program.getKey(), machine));
        }
        var etcd = programs.get("etcd");
        var release = etcd != null && machines.containsKey("etcd")
                ? cache.etcdRelease(etcd.path())
                : Optional.<String>empty();
        return new Binaries(programs, machines, release, Map.of());
    }

    static KhaException unreadable(Exception e) {
        return ErrorCode.LOCAL_IO.exception(
                "cannot read a file that the hosts need: " + IoErrors.reason(e),
                "check that it exists and is readable",
                e);
    }

    private void folder(Map<String, Content.Local> programs, Path top, Cluster cluster) throws IOException {
        var names = new ArrayList<>(ProgramFolder.needed(cluster.binaries(), cluster.serviceProxy()));
        names.addAll(OPTIONAL);
        for (var name : names) {
            var file = ProgramFolder.find(top, name);
            if (file.isPresent()) {
                programs.put(name, cache.content(file.get()));
            }
        }
        if (Files.isDirectory(top.resolve("cni"))) {
            plugins(programs, top.resolve("cni"));
        }
    }

    void plugins(Map<String, Content.Local> programs, Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            for (var file :
                    files.filter(Files::isRegularFile).sorted(LocalPaths.ORDER).toList()) {
                if (Elf.of(file).isProgram()) { // whether or not whoever packed it kept the execute bit
                    programs.put("cni/" + file.getFileName(), cache.content(file));
                }
            }
        }
    }

    /**
     * The given archives. From a folder, every .tar file, and other files if they contain images: the folder may also hold other archives.
     */
    private List<Path> archives(Cluster cluster) throws IOException {
        var all = new ArrayList<Path>();
        for (var path : cluster.images().archives().stream()
                .flatMap(given -> Architecture.all(given).stream())
                .toList()) {
            if (Files.isDirectory(path)) {
                var found = all.size();
                try (var files = Files.list(path)) {
                    for (var file : files.sorted(LocalPaths.ORDER).toList()) {
                        if (ImageArchive.is(file)
                                && (file.toString().endsWith(".tar")
                                        || cache.images(file).isPresent())) {
                            all.add(file);
                        }
                    }
                }
                if (all.size() == found) {
                    throw ErrorCode.INVALID_FILE.exception(
                            "the directory " + path + " contains no image archive",
                            "create one with" + " `docker save -o NAME.tar NAME:TAG`");
                }
            } else {
                all.add(path);
            }
        }
        return all;
    }

    @Override
    public void close() {
        try (packed) {
            if (shared) {
                cache.release(this);
            } else {
                cache.close();
            }
        }
    }
}
