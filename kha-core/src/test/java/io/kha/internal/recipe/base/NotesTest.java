package io.kha.internal.recipe.base;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kha.internal.render.Flanneld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class NotesTest {
    private static Set<String> notes() throws IllegalAccessException {
        var notes = new TreeSet<>(Set.of(Flanneld.SUBNET));
        for (var field : Notes.class.getDeclaredFields()) {
            if (field.getType() == String.class) {
                notes.add((String) field.get(null));
            }
        }
        return notes;
    }

    @Test
    void theScriptOfTheResetDeletesAllNotesButThoseThatOutlastIt() throws IllegalAccessException {
        var left = notes();
        for (var pattern : Notes.OF_THE_CLUSTER) {
            left.removeIf(note -> note.matches(pattern.replace("*", "[^/]*") + "(/.*)?"));
        }
        assertEquals(
                Set.of(
                        // Later operations of the reset remove these four.
                        Notes.CLUSTER,
                        Notes.IDENTITY,
                        Notes.RESET_BEGUN,
                        Notes.ORIGINALS,
                        // The runtime keeps its programs and configuration, and need not restart in a reset.
                        Notes.CONTAINERD,
                        Notes.CONTAINERD_UNREAD,
                        Notes.CONTAINERD_RESTART,
                        Notes.DOCKER_IPC,
                        // Packages stay, also those that a power cut has damaged.
                        Notes.INSTALLING,
                        // Images stay: the next build must know which may be broken, and which pins are kha's to
                        // release.
                        Notes.IMAGES_ARRIVING,
                        Notes.PINNED_IMAGES),
                left,
                "add a new note to Notes.OF_THE_CLUSTER, unless it must outlast a reset");
    }

    @Test
    void scriptsNameOnlyFilesThatNotesHas() throws IllegalAccessException, IOException {
        var named = new TreeSet<String>();
        try (var files = Files.walk(Path.of("src/main/resources/io/kha/internal/render"))) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                Pattern.compile("/var/lib/kha/[\\w.-]+")
                        .matcher(Files.readString(file).replaceAll("\\[(\\w)]", "$1"))
                        .results()
                        .forEach(path -> named.add(path.group()));
            }
        }
        assertFalse(named.isEmpty());
        for (var note : notes()) {
            named.removeIf(
                    path -> note.endsWith("-") ? path.startsWith(note) : note.matches(Pattern.quote(path) + "/?"));
        }
        assertEquals(Set.of(), named, "give these a constant in Notes");
    }
}
