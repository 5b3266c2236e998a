package io.kha.internal.recipe.state;

import io.kha.Cluster;
import io.kha.ConfigFile;
import io.kha.Host;
import io.kha.Secret;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The files that a definition gives a host. The host notes them before they are written, so that a later definition can drop them. */
public final class DefinedFiles {
    public static final Read.File NOTE = Read.text(Notes.FILES);

    private static final String FOLDER = ControlPlaneFiles.FOLDER + "[a-z-]+-[0-9a-f]{12}";

    private DefinedFiles() {}

    /** All files of a host, by their paths. */
    public static Map<String, ConfigFile> of(Host host, Cluster cluster) {
        var files = new TreeMap<>(cluster.system().files());
        if (cluster.masters().contains(host)) {
            files.putAll(ControlPlaneFiles.all(cluster));
        }
        return files;
    }

    public static List<Read<?>> reads(Map<String, ConfigFile> files) {
        var reads = new ArrayList<Read<?>>(files.isEmpty() ? List.of() : List.of(NOTE));
        files.forEach((path, file) -> reads.add(read(path, file)));
        return reads;
    }

    public static Read.File read(String path, ConfigFile file) {
        return file.content() instanceof Content.Text ? Read.text(path) : Read.file(path);
    }

    /** The files of hosts and the folders of the control plane that kha has written. */
    public static Set<String> noted(Seen seen) {
        return seen.text(NOTE.path())
                .lines()
                .filter(line -> line.startsWith("/"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Audit policies are not noted: clusters have them from before there was a note, and their plans stay empty. */
    private static Set<String> entries(Map<String, ConfigFile> files) {
        return files.keySet().stream()
                .filter(path -> !path.startsWith(PkiFiles.FOLDER))
                .map(path -> path.replaceFirst("^(" + FOLDER + ")/.*", "$1"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Op note(Set<String> entries) {
        return entries.isEmpty()
                ? new Op.Remove(NOTE.path())
                : NeededOps.written(NOTE.path(), "0600", Content.of(String.join("\n", entries) + "\n"));
    }

    /** Writes a file unless the host has it with this content and mode. */
    public static List<Op> written(Seen seen, String path, ConfigFile file) {
        var ops = NeededOps.file(seen, path, file.mode(), file.content());
        // The earlier content may have been a secret, which the difference in a plan would show.
        return ops.isEmpty() || !seen.get(read(path, file)).mode().endsWith("0")
                ? ops
                : List.of(NeededOps.written(
                        path, file.mode(), Content.of(Secret.of(file.content().inline()))));
    }

    /** Notes and writes files. */
    public static List<Op> placed(Seen seen, Map<String, ConfigFile> files) {
        var ops = new ArrayList<Op>();
        var entries = entries(files);
        if (!entries.isEmpty() && !noted(seen).containsAll(entries)) {
            entries.addAll(noted(seen));
            ops.add(note(entries));
        }
        files.forEach((path, file) -> ops.addAll(written(seen, path, file)));
        return ops;
    }

    /** Removes all that is noted, except these files. */
    public static List<Op> removed(Seen seen, Map<String, ConfigFile> kept) {
        var dropped = noted(seen);
        var staying = entries(kept);
        staying.retainAll(dropped);
        dropped.removeAll(staying);
        var ops = dropped.stream()
                .map(path -> path.matches(FOLDER)
                        ? NeededOps.command(List.of("rm", "-rf", path), Duration.ofMinutes(1), Map.of())
                        : new Op.Remove(path))
                .toList();
        return ops.isEmpty() ? List.of() : Lists.with(ops, note(staying));
    }
}
