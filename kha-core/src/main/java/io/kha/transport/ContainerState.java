package io.kha.transport;

import java.util.List;
import java.util.Map;

/**
 * The state of a Docker container.
 *
 * @param exists whether a container of this name exists
 * @param running whether the container runs
 * @param labels the labels; {@code io.kha.config} is the digest of the configuration with which the container was started
 * @param command the program and its arguments
 * @param environment the variables, each as {@code NAME=VALUE}
 */
public record ContainerState(
        boolean exists, boolean running, Map<String, String> labels, List<String> command, List<String> environment) {

    /** A container that does not exist. */
    public static final ContainerState ABSENT = new ContainerState(false, false, Map.of(), List.of(), List.of());

    public ContainerState {
        labels = Map.copyOf(labels);
        command = List.copyOf(command);
        environment = List.copyOf(environment);
    }
}
