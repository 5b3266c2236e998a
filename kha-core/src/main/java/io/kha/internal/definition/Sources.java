package io.kha.internal.definition;

import io.kha.internal.userfiles.ContentOrigin;
import io.kha.internal.util.Lists;
import java.util.List;
import java.util.Map;

/**
 * How a document has named files, variables and secrets. A cluster itself has only their contents, and paths of this machine.
 *
 * @param names the text of each such name by its setting, such as {@code pki.clusterCa.key.env}
 * @param paths the text of each path by its absolute form
 * @param origins where each content came from
 * @param confined whether the document was not trusted
 * @param seen the texts of its files
 */
public record Sources(
        Map<String, String> names,
        Map<String, String> paths,
        List<ContentOrigin> origins,
        boolean confined,
        SeenTexts seen)
        implements SecretReferences {
    /** Of no document. A cluster that a program can write takes {@link #afterChange()} of it, to have its own {@link #seen()}. */
    public static final Sources NONE = new Sources(Map.of(), Map.of(), List.of(), false, new SeenTexts(null));

    /** The sources of a cluster that an import has made from this one. */
    public Sources copy() {
        return new Sources(names, paths, origins, confined, new SeenTexts(seen));
    }

    /** Adds the origins of files that a program has read. */
    public Sources adding(List<ContentOrigin> more) {
        return more.isEmpty()
                ? this
                : with(Lists.concat(origins, more).stream().distinct().toList());
    }

    Sources with(List<ContentOrigin> all) {
        return new Sources(names, paths, all, confined, seen);
    }

    /** What still holds after a program has changed any settings. */
    public Sources afterChange() {
        return new Sources(Map.of(), paths, origins, confined, new SeenTexts(seen));
    }

    /** Goes by the content, because a program may have replaced the secret, or moved its add-on. Empty if no name fits. */
    @Override
    public Map<String, String> of(String where, Object secret) {
        var same = origins.stream().filter(it -> it.gave(secret)).toList();
        var references = same.stream().map(ContentOrigin::reference).distinct().toList();
        return same.stream()
                .filter(it -> references.size() == 1 || it.where().equals(where))
                .map(ContentOrigin::reference)
                .findFirst()
                .orElse(Map.of());
    }
}
