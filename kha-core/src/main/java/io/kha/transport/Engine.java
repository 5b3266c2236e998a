package io.kha.transport;

/** The container runtime that holds the images and runs the containers on a host. */
public enum Engine {
    DOCKER,
    CONTAINERD
}
