package io.kha.internal.recipe.state;

import static io.kha.internal.render.ControlPlaneFiles.DIRECTORY;

import io.kha.Cluster;
import io.kha.ConfigFile;
import io.kha.Host;
import io.kha.Secret;
import io.kha.internal.definition.PrivateDocuments;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.PasswordFiles;
import io.kha.internal.render.AuditLog;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.render.HostFileReaders;
import io.kha.internal.step.Cells;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.LineEndings;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The files that a definition gives a host. The host notes them before they are written, so that a later definition can drop them. */
public final class DefinedFiles {
    public static final Read.File NOTE = Read.text(Notes.FILES);

    private static final String SECRET = "secret ";
    private static final Cells.Cell<String> WITHHELD = new Cells.Cell<>("withheld", "a secret", _ -> "");

    private DefinedFiles() {}

    /** All files of a host, by their paths. */
    public static Map<String, ConfigFile> of(Host host, Cluster cluster) {
        var files = HostFileReaders.files(host, cluster);
        if (cluster.masters().contains(host)) {
            files.putAll(ControlPlaneFiles.on(host, cluster));
        }
        return files;
    }

    public static List<Read<?>> reads(Map<String, ConfigFile> files) {
        var reads = new ArrayList<Read<?>>(files.isEmpty() ? List.of() : List.of(NOTE, OriginalFiles.LIST));
        files.forEach((path, file) -> reads.add(read(path, file)));
        if (files.entrySet().stream().anyMatch(it -> isSecret(it.getValue()) || ControlPlaneFiles.isOne(it.getKey()))) {
            reads.add(PasswordFiles.MACHINE);
        }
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
                .filter(path -> !path.startsWith(AuditLog.POLICIES))
                .map(path -> path.replaceFirst("^(" + DIRECTORY + ")/.*", "$1"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The note's lines about secrets and private copies, by their paths: {@code secret DIGEST [MARK] PATH}. */
    private static Map<String, String> secrets(Seen seen) {
        var secrets = new TreeMap<String, String>();
        seen.text(NOTE.path())
                .lines()
                .filter(line -> line.startsWith(SECRET))
                .forEach(line -> secrets.put(line.substring(line.lastIndexOf(' ') + 1), line));
        return secrets;
    }

    /** Whether kha has written a secret to this path. */
    public static boolean isSecret(Seen seen, String path) {
        return secrets(seen).containsKey(path);
    }

    /** The word with which the note marks a private copy; empty for other files. */
    static String mark(Seen seen, String path) {
        var words = secrets(seen).getOrDefault(path, "").split(" ", -1);
        return words.length == 4 ? words[2] : "";
    }

    private static boolean isSecret(@Nullable ConfigFile file) {
        return file != null && file.content() instanceof Content.Hidden;
    }

    private static Op note(Set<String> entries, Map<String, String> secrets) {
        return entries.isEmpty()
                ? new Op.Remove(NOTE.path())
                : NeededOps.written(
                        NOTE.path(),
                        "0600",
                        Content.of(String.join("\n", Lists.concat(entries, secrets.values())) + "\n"));
    }

    /** Whether the host has a file with this content and mode. */
    public static boolean has(Seen seen, String path, ConfigFile file) {
        return NeededOps.file(seen, path, CopiedFiles.mode(seen, path, file), file.content())
                .isEmpty();
    }

    /** For a file that differs: whether CRLF on the host is the only difference. */
    public static boolean differsInLineEndings(Seen seen, String path, ConfigFile file) {
        return NeededOps.file(seen, path, CopiedFiles.mode(seen, path, file), original(seen, path, file))
                .isEmpty();
    }

    /** A secret of the user as the content of an operation. A saved plan has no digest of it, with which it could be guessed. */
    public static Content withoutDigest(Content secret, Fleet fleet) {
        return fleet.cells().content(WITHHELD, _ -> secret);
    }

    /** The path of a private document has its fingerprint, which binds a saved plan to it. */
    private static boolean isPrivate(String path, ConfigFile file, Fleet fleet) {
        return isSecret(file) || (ControlPlaneFiles.isOne(path) && PrivateDocuments.isAt(path, fleet.cluster()));
    }

    private static Content content(String path, ConfigFile file, Seen seen, Fleet fleet) {
        if (isPrivate(path, file, fleet)) {
            return withoutDigest(file.content(), fleet);
        }
        // The difference in a plan would show an earlier secret.
        return isSecret(seen, path) || seen.get(read(path, file)).mode().endsWith("0")
                ? Content.of(Secret.of(file.content().inline()))
                : file.content();
    }

    /** Whether a file that kha did not write may be taken over: it has the definition's content, apart from line endings. */
    public static boolean mayTakeOver(Seen seen, String path, ConfigFile file) {
        return seen.get(read(path, file))
                .sha256()
                .equals(original(seen, path, file).sha256());
    }

    private static Content original(Seen seen, String path, ConfigFile file) {
        var has = seen.get(read(path, file));
        if (file.isPrivateCopy() && file.content() instanceof Content.Hidden(var copy)) { // only its digest was read
            var crlf = Content.of(Secret.of(copy.revealText().replace("\n", "\r\n")));
            return has.sha256().equals(crlf.sha256()) ? crlf : file.content();
        }
        var text = has.text();
        return text != null && Content.of(LineEndings.toLf(text)).equals(file.content())
                ? Content.of(text)
                : file.content();
    }

    /** Notes and writes files. The note has a salted digest of each secret, which binds a saved plan to it. */
    public static List<Op> placed(Seen seen, Fleet fleet, Map<String, ConfigFile> files) {
        if (files.entrySet().stream().anyMatch(file -> isPrivate(file.getKey(), file.getValue(), fleet))) {
            PasswordFiles.saltReads(seen);
        }
        var due = new TreeMap<>(files);
        due.entrySet().removeIf(file -> has(seen, file.getKey(), file.getValue()));
        var noted = entries(files).isEmpty() ? Set.<String>of() : noted(seen);
        var found = files.entrySet().stream()
                .filter(file -> !ControlPlaneFiles.isOne(file.getKey()) && !noted.contains(file.getKey()))
                .map(file -> read(file.getKey(), file.getValue()))
                .filter(file -> seen.get(file).isFile())
                .toList();
        var ops = new ArrayList<>(OriginalFiles.kept(
                seen, fleet, found, path -> original(seen, path, Objects.requireNonNull(files.get(path)))));
        var entries = entries(files);
        if (!entries.isEmpty()) {
            boolean unnoted = !noted.containsAll(entries);
            entries.addAll(noted);
            var secrets = secrets(seen);
            (unnoted ? files : due).forEach((path, file) -> {
                if (isSecret(file)) {
                    var salted =
                            Content.of(PasswordFiles.salt(seen) + file.content().sha256());
                    var words = salted.sha256() + " " + CopiedFiles.mark(seen, path, file);
                    secrets.put(path, SECRET + words.strip() + " " + path);
                }
            });
            if (unnoted || !secrets.equals(secrets(seen))) {
                ops.add(note(entries, secrets));
            }
        }
        due.forEach((path, file) -> {
            var mode = CopiedFiles.mode(seen, path, file);
            ops.add(NeededOps.written(path, mode, content(path, file, seen, fleet)));
        });
        return ops;
    }

    /** The files of hosts that {@link #removed} deletes. */
    public static List<String> deleted(Seen seen, Fleet fleet, Map<String, ConfigFile> kept) {
        return noted(seen).stream()
                .filter(path -> !path.matches(DIRECTORY) && !kept.containsKey(path))
                .filter(path -> !OriginalFiles.listed(seen, fleet).contains(path))
                .toList();
    }

    /** Removes all that is noted, except these files. Those that the host had before are only taken out of the note. */
    public static List<Op> removed(Seen seen, Fleet fleet, Map<String, ConfigFile> kept) {
        var dropped = noted(seen);
        var staying = entries(kept);
        staying.retainAll(dropped);
        dropped.removeAll(staying);
        var secrets = secrets(seen);
        boolean fewer = secrets.keySet().removeIf(path -> !isSecret(kept.get(path)));
        var ops = dropped.stream()
                .filter(path -> !OriginalFiles.listed(seen, fleet).contains(path))
                .map(path -> path.matches(DIRECTORY)
                        ? NeededOps.command(List.of("rm", "-rf", path), Duration.ofMinutes(1), Map.of())
                        : new Op.Remove(path))
                .toList();
        return dropped.isEmpty() && !fewer ? List.of() : Lists.with(ops, note(staying, secrets));
    }
}
