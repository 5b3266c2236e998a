package io.kha.internal.recipe.node;

import io.kha.Cluster;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.host.ImageNames;
import io.kha.internal.render.ScriptText;
import io.kha.step.Seen;
import io.kha.transport.FileState;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The note of images that are on their way to a host. Runtimes do not flush the layers that they unpack, and after a power cut take them for
 * whole. So a noted image counts as missing, and is removed before it comes again.
 */
final class ArrivingImages {
    static final Read.File NOTE = Read.text(Notes.IMAGES_ARRIVING);

    /** Gone after a boot. */
    static final Read.File SINCE_BOOT = Read.file("/run/kha-images-arriving");

    private static final Duration LIMIT = Duration.ofMinutes(10);

    private ArrivingImages() {}

    static Read.Images images(Cluster cluster) {
        return new Read.Images(cluster.runtime().engine());
    }

    static boolean areNoted(Seen seen) {
        return seen.get(NOTE).exists();
    }

    /** The full names of the images that a host has, and that are known to be whole. */
    static Set<String> whole(Seen seen, Cluster cluster) {
        var names = new HashSet<String>();
        seen.get(images(cluster)).names().forEach(name -> names.add(ImageNames.full(name)));
        seen.text(NOTE.path())
                .lines()
                .filter(line -> !line.contains(" ")) // the others were there before
                .forEach(name -> names.remove(ImageNames.full(name)));
        return names;
    }

    static HostScript script(String name, String... arguments) {
        return HostScript.of(name, arguments).using(ScriptText.of("images-common"));
    }

    /** Removes the noted images, and notes these. */
    static Op expected(Seen seen, Cluster cluster, Collection<String> names) {
        return script("images-expected", cluster.runtime().toString())
                .with(names)
                .attached(LIMIT, areNoted(seen) ? Map.of(images(cluster), Op.Unsettled.UNSETTLED) : Map.of());
    }

    /** Flushes the images and ends the note. Of the images that kha has pinned, only these stay so. */
    static Op arrived(Cluster cluster, Collection<String> pinned) {
        return script("images-arrived", cluster.runtime().toString())
                .with(pinned)
                .attached(LIMIT, ended(Map.of()));
    }

    /** These answers, and that the note is gone. */
    static Map<Read<?>, Object> ended(Map<Read<?>, Object> makes) {
        var all = new HashMap<>(makes);
        all.put(NOTE, FileState.ABSENT);
        return all;
    }
}
