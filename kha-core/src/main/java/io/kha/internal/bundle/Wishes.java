package io.kha.internal.bundle;

import io.kha.ErrorCode;
import io.kha.Event;
import io.kha.KhaException;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.util.Shown;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The options of a bundle, as they were given. */
public record Wishes(
        List<String> architectures,
        List<String> images,
        List<String> leftOut,
        Optional<Path> helm,
        Optional<Path> cache,
        Consumer<? super Event> listener) {

    /** Throws an exception with all bad values, below a line that says what was not done. */
    public void require(String head) {
        var problems = new ArrayList<String>();
        var known = Artifacts.ARCHITECTURES.stream().map(String::valueOf).toList();
        var remedy = ": give one or more of " + String.join(", ", known);
        if (architectures.isEmpty()) {
            problems.add("no architecture is given" + remedy);
        }
        architectures.stream()
                .filter(word -> !known.contains(word))
                .forEach(word ->
                        problems.add(Shown.quoted(word) + " is not an architecture that bundles support" + remedy));
        Stream.concat(images.stream(), leftOut.stream().filter(name -> !name.endsWith("*")))
                .forEach(name -> {
                    try {
                        Needs.full(name);
                    } catch (KhaException e) {
                        problems.add(String.valueOf(e.getMessage()));
                    }
                });
        helm.filter(path -> !Files.isRegularFile(path))
                .ifPresent(path -> problems.add(
                        Shown.quoted(path.toString()) + " is not a file: give the path of the helm binary"));
        Problems.requireNone(ErrorCode.INVALID_CALL, head, "", problems);
    }
}
