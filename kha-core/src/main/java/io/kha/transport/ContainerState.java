package io.kha.transport;

import java.util.Map;

/**
 * The state of a Docker container.
 *
 * @param exists whether a container of this name exists
 * @param running whether the container runs
 * @param labels the labels; {@code io.kha.config} is the digest of the configuration with which the container was started
 */
public record ContainerState(boolean exists, boolean running, Map<String, String> labels) {

    /** A container that does not exist. */
    public static final ContainerState ABSENT = new ContainerState(false, false, Map.of());

    public ContainerState {
        labels = Map.copyOf(labels);
    }
}
