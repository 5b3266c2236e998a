package io.kha.internal.shell;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The sections that a host sent in answer to reads. Used by one thread. */
final class Transcript {
    /** The tag of file contents. */
    static final String CONTENTS = "y/n";

    private final Map<String, List<Section>> byTag = new HashMap<>();

    /**
     * Adds a section. Existing files ({@code y}) and missing ones ({@code n}) share one list, so that their order tells which file is
     * which.
     */
    void add(Section section) {
        String tag = section.tag().equals("y") || section.tag().equals("n") ? CONTENTS : section.tag();
        byTag.computeIfAbsent(tag, _ -> new ArrayList<>()).add(section);
    }

    /** The sections of a tag, in order. */
    List<Section> all(String tag) {
        return byTag.getOrDefault(tag, List.of());
    }

    /** The only section of a tag. */
    @Nullable
    Section one(String tag) {
        List<Section> all = all(tag);
        return all.isEmpty() ? null : all.getFirst();
    }

    /** The lines of the only section of a tag that are not empty. */
    List<String> lines(String tag) {
        Section s = one(tag);
        return s == null
                ? List.of()
                : s.text().lines().filter(l -> !l.isEmpty()).toList();
    }

    /** The paths that do not exist on the host. */
    Set<String> gone() {
        return all("gone").stream().flatMap(s -> s.text().lines()).collect(Collectors.toSet());
    }

    /** The exit status of the program that answered under a tag; -1 if it was not asked. */
    int exit(String tag) {
        Section s = one(tag + "-exit");
        return s == null ? -1 : s.number();
    }

    /** The errors of the program that answered under a tag, line by line. */
    List<String> complaints(String tag) {
        return lines(tag + "-exit");
    }
}
