package io.kha.internal.recipe.runtime;

import io.kha.Version;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.step.ParseCache;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * kha's note of the runtime's programs that it has sent to a host. It is written before them, so that a later plan finds an interrupted
 * replacement, and needs no download to see that all is well.
 */
record SentPrograms(Map<String, Sent> byPath) {
    static final Read.File NOTE = Read.text(Notes.CONTAINERD);

    private static final Pattern LINE =
            Pattern.compile("(?m)^(\\S+) (" + RuntimeProject.VERSION + ") (\\p{XDigit}{64})$");

    record Sent(Version version, String sha256) {}

    static SentPrograms of(Seen seen) {
        return ParseCache.get(seen, SentPrograms.class, seen.text(NOTE.path()), SentPrograms::parse);
    }

    private static SentPrograms parse(String note) {
        var all = new TreeMap<String, Sent>();
        LINE.matcher(note)
                .results()
                .forEach(line -> all.put(line.group(1), new Sent(Version.parse(line.group(2)), line.group(3))));
        return new SentPrograms(all);
    }

    SentPrograms with(String path, Version version, String sha256) {
        var all = new TreeMap<>(byPath);
        all.put(path, new Sent(version, sha256));
        return new SentPrograms(all);
    }

    String text() {
        return new TreeMap<>(byPath)
                .entrySet().stream()
                        .map(each -> each.getKey() + " " + each.getValue().version() + " "
                                + each.getValue().sha256() + "\n")
                        .collect(Collectors.joining());
    }

    /** The version of a project that the host has. A program that somebody has replaced is asked. */
    Optional<Version> version(RuntimeProject project, Seen seen) {
        var main = project.paths().getFirst();
        var noted = Optional.ofNullable(byPath.get(main)).map(Sent::version);
        return isAsSent(main, seen) ? noted : project.told(seen).or(() -> noted);
    }

    /** Whether the noted containerd reads a configuration of format 4. */
    boolean hasFormat4() {
        var sent = byPath.get(RuntimeProject.CONTAINERD.paths().getFirst());
        return sent != null && sent.version().atLeast(2, 3);
    }

    /** The programs of a project that the host does not have as kha has sent them, or was never sent. */
    List<String> differing(RuntimeProject project, Seen seen) {
        return project.paths().stream().filter(path -> !isAsSent(path, seen)).toList();
    }

    /** The programs of a project that kha has sent, and that are gone. */
    List<String> missing(RuntimeProject project, Seen seen) {
        return project.paths().stream()
                .filter(path -> byPath.containsKey(path) && !seen.file(path).exists())
                .toList();
    }

    private boolean isAsSent(String path, Seen seen) {
        var sent = byPath.get(path);
        var file = seen.file(path);
        return sent != null
                && file.isFile()
                && file.mode().equals("0755")
                && file.sha256().equals(sent.sha256());
    }
}
