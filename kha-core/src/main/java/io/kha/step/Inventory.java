package io.kha.step;

import io.kha.transport.Content;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files on this machine that kha can send to hosts, with their digests. They are read once, before any step decides.
 *
 * <p>Ansible's inventory is {@link io.kha.Inventory}. A step need not name this type: {@code var files = scope.inventory()}.
 *
 * <p>If the definition has files for several architectures, {@link #on} gives those for a host. The entries whose names begin with {@code @} are for that method.
 *
 * @param programs the binaries by name: {@code kubeadm}, {@code kubelet}, {@code cni/bridge}, {@code etcd}, ...
 * @param machines the machine type of each binary by its name, as {@code uname -m} prints it. Scripts have no entry: they run on any
 *     machine. A binary with a known {@link #release} is also there as {@code etcd 3.6.14}
 * @param archives the image archives
 */
public record Inventory(Map<String, Content.Local> programs, Map<String, String> machines, List<Archive> archives) {

    /** No files. */
    public static final Inventory EMPTY = new Inventory(Map.of(), Map.of(), List.of());

    public Inventory {
        programs = Map.copyOf(programs);
        machines = Map.copyOf(machines);
        archives = List.copyOf(archives);
    }

    /** The release that a binary's file names, such as {@code 3.6.14}. kha looks only into {@code etcd}, and not every build names one. */
    public Optional<String> release(String program) {
        return machines.keySet().stream()
                .filter(name -> name.startsWith(program + " "))
                .map(name -> name.substring(program.length() + 1))
                .findFirst();
    }

    /** Whether there are files for several architectures. */
    public boolean isMixed() {
        return Stream.concat(programs.keySet().stream(), machines.keySet().stream())
                .anyMatch(name -> name.startsWith("@"));
    }

    /**
     * Returns the files for a host. A binary that is not there for its machine is that of another one, as {@link #machines} tells.
     *
     * @param machine what {@code uname -m} prints on the host
     */
    public Inventory on(String machine) {
        var prefix = "@" + machine + " ";
        var itsPrograms = new HashMap<String, Content.Local>();
        var itsMachines = new HashMap<>(machines);
        itsMachines.keySet().removeIf(name -> name.startsWith("@") || programs.containsKey(prefix + name));
        programs.forEach((name, file) -> {
            if (!name.startsWith("@")) {
                itsPrograms.put(name, programs.getOrDefault(prefix + name, file));
            }
        });
        machines.forEach((name, its) -> {
            if (name.startsWith(prefix)) {
                itsMachines.put(name.substring(prefix.length()), its);
            }
        });
        var own = archives.stream()
                .filter(archive -> machine(archive).orElse(machine).equals(machine))
                .toList();
        var images = own.stream().flatMap(archive -> archive.images().stream()).toList();
        for (var archive : archives) {
            archive.images().stream()
                    .filter(image -> !images.contains(image))
                    .forEach(image ->
                            itsMachines.put("image " + image, machine(archive).orElseThrow()));
        }
        return new Inventory(itsPrograms, itsMachines, own);
    }

    private Optional<String> machine(Archive archive) {
        return Optional.ofNullable(machines.get("@archive " + archive.file().path()));
    }

    /**
     * An image archive in Docker's format.
     *
     * @param file the archive
     * @param images the names of its images
     */
    public record Archive(Content.Local file, List<String> images) {
        public Archive {
            images = List.copyOf(images);
        }
    }
}
