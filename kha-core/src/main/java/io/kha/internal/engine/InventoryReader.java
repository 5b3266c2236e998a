package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.KhaException;
import io.kha.Programs;
import io.kha.internal.model.ProgramFolder;
import io.kha.step.Inventory;
import io.kha.transport.Content;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Finds the files that hosts need on this machine, and their digests. A digest is kept until the size or time of the file changes. */
public final class InventoryReader implements AutoCloseable {
    private static final List<String> OPTIONAL = List.of("etcd", "etcdctl", "crictl");
    private static final String NO_IMAGES =
            " is not a Docker-style image archive: manifest.json is missing; create the archive with `docker save`";

    private record Key(Path path, long size, FileTime time) {}

    private final Map<Key, String> digests = new ConcurrentHashMap<>();
    private final Map<Key, Optional<ImageArchive>> images = new ConcurrentHashMap<>();
    private final UnpackedArchives unpacked = new UnpackedArchives();

    /** Reads the programs and images of a cluster. */
    public Inventory read(Cluster cluster) {
        try {
            var programs = new TreeMap<String, Content.Local>();
            var source = cluster.programs();
            if (source instanceof Programs.Folder folder) {
                folder(programs, folder.path(), cluster);
            } else if (source instanceof Programs.Archive archive) {
                folder(programs, unpacked.folder(archive.path()), cluster);
                if (archive.cni().isPresent()) {
                    var cni = archive.cni().get();
                    plugins(programs, Files.isDirectory(cni) ? cni : unpacked.folder(cni));
                }
            }
            if (cluster.etcd().programs().isPresent()) {
                var folder = cluster.etcd().programs().get();
                for (var name : List.of("etcd", "etcdctl")) {
                    programs.put(name, local(folder.resolve(name)));
                }
            }
            var machines = new TreeMap<String, String>();
            for (var program : programs.entrySet()) {
                var elf = Elf.of(program.getValue().path());
                if (!program.getKey().startsWith("cni/")) {
                    elf.requireProgram();
                }
                elf.machine().ifPresent(machine -> machines.put(program.getKey(), machine));
            }
            var archives = new ArrayList<Inventory.Archive>();
            var imagesFor = new TreeMap<String, String>();
            for (var path : archives(cluster)) {
                var archive = images(path).orElseThrow(() -> new KhaException(path + NO_IMAGES));
                archives.add(new Inventory.Archive(local(path), archive.names()));
                archive.names()
                        .forEach(name -> imagesFor.merge(
                                "image " + name,
                                archive.machines().getOrDefault(name, ""),
                                (one, other) -> one.equals(other) ? one : "")); // one for each kind of host
            }
            imagesFor.values().removeIf(String::isEmpty);
            machines.putAll(imagesFor);
            return new Inventory(programs, machines, archives);
        } catch (IOException e) {
            throw unreadable(e);
        } catch (UncheckedIOException e) {
            throw unreadable(e);
        }
    }

    private static KhaException unreadable(Exception e) {
        return new KhaException(
                "cannot read a file that the hosts need: " + e + ": check that it exists and is readable", e);
    }

    private void folder(Map<String, Content.Local> programs, Path top, Cluster cluster) throws IOException {
        var names = new ArrayList<>(ProgramFolder.needed(cluster.binaries()));
        names.addAll(OPTIONAL);
        for (var name : names) {
            var file = ProgramFolder.find(top, name);
            if (file.isPresent()) {
                programs.put(name, local(file.get()));
            }
        }
        if (Files.isDirectory(top.resolve("cni"))) {
            plugins(programs, top.resolve("cni"));
        }
    }

    private void plugins(Map<String, Content.Local> programs, Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            for (var file : files.filter(Files::isRegularFile).sorted().toList()) {
                if (Elf.of(file).isProgram()) { // whether or not whoever packed it kept the execute bit
                    programs.put("cni/" + file.getFileName(), local(file));
                }
            }
        }
    }

    private Optional<ImageArchive> images(Path path) {
        return images.computeIfAbsent(key(path.toAbsolutePath()), k -> ImageArchive.of(k.path()));
    }

    /**
     * The given archives. From a folder, every .tar file, and other files if they contain images: the folder may also hold other archives.
     */
    private List<Path> archives(Cluster cluster) throws IOException {
        var all = new ArrayList<Path>();
        for (var path : cluster.images().archives()) {
            if (Files.isDirectory(path)) {
                var found = all.size();
                try (var files = Files.list(path)) {
                    for (var file : files.sorted().toList()) {
                        if (ImageArchive.is(file)
                                && (file.toString().endsWith(".tar")
                                        || images(file).isPresent())) {
                            all.add(file);
                        }
                    }
                }
                if (all.size() == found) {
                    throw new KhaException("the folder " + path + " contains no image archive: create one with"
                            + " `docker save -o NAME.tar NAME:TAG`");
                }
            } else {
                all.add(path);
            }
        }
        return all;
    }

    private static Key key(Path path) {
        try {
            return new Key(path, Files.size(path), Files.getLastModifiedTime(path));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Content.Local local(Path path) {
        var key = key(path.toAbsolutePath());
        return new Content.Local(key.path(), key.size(), digests.computeIfAbsent(key, k -> sha256(k.path())));
    }

    private static String sha256(Path path) {
        try (var in = new DigestInputStream(Files.newInputStream(path), MessageDigest.getInstance("SHA-256"))) {
            in.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(in.getMessageDigest().digest());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    @Override
    public void close() {
        unpacked.close();
    }
}
