package io.kha.transport;

import java.util.List;
import java.util.Map;

/**
 * A Docker container that uses the host's network and restarts with the host.
 *
 * @param name the name of the container
 * @param image the full name of the image, with a tag
 * @param command the arguments for the image's entry point; empty for the image's default
 * @param mounts paths in the container by paths on the host; a path in the container may end in {@code :ro}
 * @param labels the labels by name
 */
public record ContainerSpec(
        String name, String image, List<String> command, Map<String, String> mounts, Map<String, String> labels) {
    public ContainerSpec {
        command = List.copyOf(command);
        mounts = java.util.Collections.unmodifiableMap(new java.util.TreeMap<>(mounts));
        labels = java.util.Collections.unmodifiableMap(new java.util.TreeMap<>(labels));
    }
}
