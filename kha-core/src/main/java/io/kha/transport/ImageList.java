package io.kha.transport;

import java.util.Set;

/**
 * The images of a container runtime.
 *
 * @param answers whether the runtime is installed; if not, {@code names} is empty. If the runtime is installed but does not answer, the
 *     read has no answer at all
 * @param names the full names with tags, as the runtime gives them
 */
public record ImageList(boolean answers, Set<String> names) {

    public ImageList {
        names = Set.copyOf(names);
    }
}
