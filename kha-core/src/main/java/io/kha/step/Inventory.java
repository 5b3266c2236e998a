package io.kha.step;

import io.kha.transport.Content;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The files on this machine that kha can send to hosts, with their digests. They are read once, before any step decides.
 *
 * @param programs the programs by name: {@code kubeadm}, {@code kubelet}, {@code cni/bridge}, {@code etcd}, ...
 * @param machines the machine type of each program by its name, as {@code uname -m} prints it. Scripts have no entry: they run on any
 *     machine. A program with a known {@link #release} is also there as {@code etcd 3.6.14}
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

    /** The release that a program's file names, such as {@code 3.6.14}. kha looks only into {@code etcd}, and not every build names one. */
    public Optional<String> release(String program) {
        return machines.keySet().stream()
                .filter(name -> name.startsWith(program + " "))
                .map(name -> name.substring(program.length() + 1))
                .findFirst();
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
