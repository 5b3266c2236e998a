package io.kha.internal.definition;

import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.internal.util.GivenText;
import io.kha.internal.util.LineEndings;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.internal.util.TextDigest;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The texts that a cluster was read from or written as. Any other text has a change that writing the cluster would undo.
 *
 * <p>A changed copy of a cluster has seen what its origin has, until it is written itself. The origin does not learn of that write, so
 * of two copies, the second cannot undo the first.
 */
public final class SeenTexts {
    record Text(Path file, String digest) {
        static Text of(Path file, String text) {
            return new Text(file.toAbsolutePath(), TextDigest.of(LineEndings.toLf(GivenText.unmarked(text))));
        }

        boolean isOf(Path other) {
            return LayerFile.real(file).equals(LayerFile.real(other.toAbsolutePath()));
        }
    }

    private final @Nullable SeenTexts origin;
    private volatile @Nullable List<Text> own;

    SeenTexts(@Nullable SeenTexts origin) {
        this.origin = origin;
    }

    List<Text> all() {
        for (var each = this; each != null; each = each.origin) {
            var texts = each.own;
            if (texts != null) {
                return texts;
            }
        }
        return List.of();
    }

    boolean knows(Path file) {
        return all().stream().anyMatch(it -> it.isOf(file));
    }

    synchronized void add(Text text) {
        var texts = all();
        own = texts.contains(text) ? texts : Lists.with(texts, text);
    }

    /** Forgets the file's earlier texts, because somebody who goes back to one of them makes a change too. */
    synchronized void written(Text text) {
        own = Lists.with(all().stream().filter(it -> !it.isOf(text.file())).toList(), text);
    }

    /** Refuses unless the cluster has seen each text that a file and its bases have now. */
    void require(SeenTexts now, Path file) {
        var digests = all().stream().map(Text::digest).toList();
        for (var text : now.all()) {
            if (!digests.contains(text.digest())) {
                throw knows(file)
                        ? changed(text, file)
                        : ErrorCode.STALE_DEFINITION.exception(
                                Shown.visible(file.toString())
                                        + " exists, and kha does not overwrite it with a cluster that was not read from it",
                                "read the file and change that cluster, or write to a new file");
            }
        }
    }

    /** Refuses if one of the files no longer has its text. */
    void requireUnchanged(Path file) {
        for (var text : all()) {
            if (!text.equals(Text.of(text.file(), GivenText.of(LayerFile.bytes(text.file()))))) {
                throw changed(text, file);
            }
        }
    }

    private static KhaException changed(Text text, Path file) {
        var what = text.isOf(file) ? file.toString() : text.file() + ", which " + file + " extends,";
        return ErrorCode.STALE_DEFINITION.exception(
                Shown.visible(what) + " has changed since it was read, and this edit could undo that change",
                "repeat your edit on the definition as it is now");
    }
}
