package io.kha.internal.step;

import io.kha.transport.Content;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The files on this machine that kha can send to hosts, with their digests. They are read once, before any step decides. A <i>machine</i>
 * is a processor type, as {@code uname -m} prints it.
 *
 * @param binaries the binaries of all machines. {@link #on} selects those for a host
 * @param archives the image archives
 * @param charts the archives of charts, by the names of their add-ons
 * @param downloaded which of these files kha downloads
 */
public record Inventory(Binaries binaries, List<Archive> archives, Map<String, Chart> charts, Downloaded downloaded) {
    public static final Inventory EMPTY = new Inventory(Map.of(), Map.of(), List.of());

    public Inventory {
        archives = List.copyOf(archives);
        charts = Map.copyOf(charts);
    }

    /** Creates an inventory with one set of binaries, and without charts. */
    public Inventory(Map<String, Content.Local> programs, Map<String, String> machines, List<Archive> archives) {
        this(new Binaries(programs, machines, Optional.empty(), Map.of()), archives, Map.of(), Downloaded.NOTHING);
    }

    /** See {@link Binaries#files}. */
    public Map<String, Content.Local> programs() {
        return binaries.files;
    }

    /** Whether the files for a host depend on its machine. */
    public boolean isMixed() {
        return !binaries.byMachine.isEmpty() || !downloaded.equals(Downloaded.NOTHING) || hasMixedArchives();
    }

    /** Returns the files for a host. A binary that is missing for its machine is that of another one, as {@link Binaries#machines} tells. */
    public Inventory on(String machine) {
        var all = binaries.plus(binaries.byMachine.getOrDefault(machine, Binaries.NONE));
        boolean mixed = hasMixedArchives();
        var own = archives.stream()
                .filter(archive -> !mixed || archive.machine().orElse(machine).equals(machine))
                .toList();
        return new Inventory(
                new Binaries(all.files, all.machines, all.etcdRelease, Map.of()), own, charts, Downloaded.NOTHING);
    }

    /** Returns the images that the archives have only for other machines, each with one of those machines. */
    public Map<String, String> foreignImages(String machine) {
        var foreign = new TreeMap<String, String>();
        archives.forEach(archive -> foreign.putAll(archive.machines));
        for (var archive : archives) {
            archive.images.stream()
                    .filter(image ->
                            archive.machines.getOrDefault(image, machine).equals(machine))
                    .forEach(foreign::remove);
        }
        return foreign;
    }

    private boolean hasMixedArchives() {
        var machines = archives.stream().flatMap(archive -> archive.machine().stream());
        return machines.distinct().count() > 1;
    }

    /**
     * A set of binaries.
     *
     * @param files the binaries by name: {@code kubeadm}, {@code kubelet}, {@code cni/bridge}, {@code etcd}, ...
     * @param machines the machine of each binary by its name. Scripts have no entry, because they run on any machine
     * @param etcdRelease the release that etcd's binary names, such as {@code 3.6.14}. Not every build names one
     * @param byMachine the binaries that replace these on hosts of a certain machine
     */
    public record Binaries(
            Map<String, Content.Local> files,
            Map<String, String> machines,
            Optional<String> etcdRelease,
            Map<String, Binaries> byMachine) {
        public static final Binaries NONE = of(Map.of());

        public Binaries {
            files = Map.copyOf(files);
            machines = Map.copyOf(machines);
            byMachine = Map.copyOf(byMachine);
        }

        /** Returns binaries of which only the files are known. */
        public static Binaries of(Map<String, Content.Local> files) {
            return new Binaries(files, Map.of(), Optional.empty(), Map.of());
        }

        /** Returns these binaries and the others. Of two with the same name, the other one stays. */
        public Binaries plus(Binaries others) {
            var allFiles = new HashMap<>(files);
            allFiles.putAll(others.files);
            var allMachines = new HashMap<>(machines);
            allMachines.keySet().removeAll(others.files.keySet());
            allMachines.putAll(others.machines);
            var each = new HashMap<>(byMachine);
            others.byMachine.forEach((machine, its) -> each.merge(machine, its, Binaries::plus));
            return new Binaries(allFiles, allMachines, others.etcdRelease.or(() -> etcdRelease), each);
        }
    }

    /**
     * An image archive in Docker's format.
     *
     * @param images the names of its images
     * @param machines the machine of each image by its name. An image for several machines has no entry
     */
    public record Archive(Content.Local file, List<String> images, Map<String, String> machines) {
        public Archive {
            images = List.copyOf(images);
            machines = Map.copyOf(machines);
        }

        /** The machine, if all images are for the same one. */
        private Optional<String> machine() {
            return machines.keySet().containsAll(images)
                            && Set.copyOf(machines.values()).size() == 1
                    ? machines.values().stream().findAny()
                    : Optional.empty();
        }
    }

    /**
     * The archive of a chart.
     *
     * @param version the name and the version in its Chart.yaml; empty if they are not known
     */
    public record Chart(Content.Local file, String version) {}

    /**
     * What kha downloads.
     *
     * @param artifacts the names of the artifacts that are downloaded for the hosts that need them
     * @param digests the digest of each file that was downloaded, by the file's id; empty for a stand-in
     */
    public record Downloaded(Set<String> artifacts, Map<String, String> digests) {
        public static final Downloaded NOTHING = new Downloaded(Set.of(), Map.of());

        public Downloaded {
            artifacts = Set.copyOf(artifacts);
            digests = Map.copyOf(digests);
        }
    }
}
