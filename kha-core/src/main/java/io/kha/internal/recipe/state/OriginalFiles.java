package io.kha.internal.recipe.state;

import io.kha.Secret;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.FileState;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files that a host had before kha took them over. Each has a copy with its mode and owner, from which it is given back. */
public final class OriginalFiles {
    /** Their paths. A file is listed after it is copied and before it changes. A repository that kha has made is listed without a copy. */
    public static final Read.File LIST = Read.text(Notes.ORIGINALS);

    private OriginalFiles() {}

    private static String copy(String path) {
        return Notes.ORIGINALS + "-" + Content.of(path).sha256().substring(0, 16);
    }

    private static Seen now(Seen seen, Fleet fleet) {
        return fleet.beforePlan().seen(seen.host());
    }

    /** Those that the host has listed before the plan. */
    public static List<String> listed(Seen seen, Fleet fleet) {
        return now(seen, fleet).text(LIST.path()).lines().toList();
    }

    private static Op list(Stream<String> paths) {
        var text = paths.sorted().map(path -> path + "\n").collect(Collectors.joining());
        return text.isEmpty() ? new Op.Remove(LIST.path()) : NeededOps.written(LIST.path(), "0600", Content.of(text));
    }

    /** Any file may have a secret, so no plan has its text or digest. */
    public static Op written(String path, FileState like, Secret content, Fleet fleet) {
        return new Op.WriteFile(
                path, like.mode(), like.owner(), DefinedFiles.withoutDigest(Content.of(content), fleet));
    }

    /** Lists those of the files that are not listed yet, and copies them if they exist. */
    public static List<Op> kept(Seen seen, Fleet fleet, List<Read.File> files, Function<String, Content> content) {
        var due = files.stream()
                .filter(file -> seen.text(LIST.path()).lines().noneMatch(file.path()::equals))
                .toList();
        var copies = due.stream()
                .filter(file -> seen.get(file).isFile())
                .map(file -> written(
                        copy(file.path()),
                        seen.get(file),
                        Secret.of(content.apply(file.path()).inline()),
                        fleet))
                .toList();
        return due.isEmpty()
                ? List.of()
                : Lists.with(
                        copies,
                        list(Stream.concat(
                                seen.text(LIST.path()).lines(), due.stream().map(Read.File::path))));
    }

    /** Writes a listed file as it was. One without a copy stays as it is: kha has made it, or has given it back. */
    private static List<Op> asItWas(String path, Seen seen, Fleet fleet) {
        var copy = now(seen, fleet).get(Read.secret(copy(path)));
        return Optional.ofNullable(copy.secret()).map(content -> written(path, copy, content, fleet)).stream()
                .toList();
    }

    /** The same, unless the file is so. */
    public static List<Op> restored(String path, Seen seen, Fleet fleet) {
        Function<FileState, List<String>> state = file -> List.of(file.sha256(), file.mode(), file.owner());
        var now = now(seen, fleet);
        return state.apply(now.get(Read.secret(copy(path)))).equals(state.apply(now.file(path)))
                ? List.of()
                : asItWas(path, seen, fleet);
    }

    /** Gives these listed files back, and forgets them. */
    public static List<Op> givenBack(List<String> paths, Seen seen, Fleet fleet) {
        var ops = paths.stream()
                .flatMap(path -> Lists.with(restored(path, seen, fleet), new Op.Remove(copy(path))).stream())
                .toList();
        return paths.isEmpty()
                ? List.of()
                : Lists.with(ops, list(seen.text(LIST.path()).lines().filter(path -> !paths.contains(path))));
    }

    /** Gives all back after the script of a reset, except the cluster's secrets that it has deleted. */
    public static List<Op> afterReset(Seen seen, Fleet fleet) {
        return listed(seen, fleet).stream()
                .flatMap(path -> afterReset(path, seen, fleet).stream())
                .toList();
    }

    private static List<Op> afterReset(String path, Seen seen, Fleet fleet) {
        var defined = fleet.cluster().system().files().get(path);
        if (defined != null
                && defined.content() instanceof Content.Hidden
                && !defined.isPrivateCopy()
                && ResetFiles.has(path)) {
            return List.of();
        }
        return defined == null || ResetFiles.mayGo(path) ? asItWas(path, seen, fleet) : restored(path, seen, fleet);
    }

    /** Removes the host's claim. The copies go only with it, because until then another run would repeat the reset's script. */
    public static Op withClaim(Seen seen, Fleet fleet) {
        var copies = listed(seen, fleet).stream().map(OriginalFiles::copy).toList();
        return copies.isEmpty()
                ? new Op.Remove(Notes.CLUSTER)
                : NeededOps.command(
                        Lists.concat(List.of("rm", "-rf", Notes.CLUSTER, LIST.path()), copies),
                        Duration.ofMinutes(1),
                        Map.of(Read.text(Notes.CLUSTER), FileState.ABSENT));
    }
}
