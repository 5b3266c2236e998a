package io.kha;

import io.kha.transport.Engine;

/** The runtime that runs the pods' containers on every host. Immutable. */
public final class ContainerRuntime {
    private static final ContainerRuntime DOCKER = new ContainerRuntime(Engine.DOCKER);
    private static final ContainerRuntime CONTAINERD = new ContainerRuntime(Engine.CONTAINERD);

    private final Engine engine;

    private ContainerRuntime(Engine engine) {
        this.engine = engine;
    }

    /** Docker, used by the kubelet's built-in dockershim. For Kubernetes up to 1.23, where it is the default. */
    public static ContainerRuntime docker() {
        return DOCKER;
    }

    /** containerd. The default from Kubernetes 1.24 on. */
    public static ContainerRuntime containerd() {
        return CONTAINERD;
    }

    /** The container runtime that holds the images and runs the containers. */
    public Engine engine() {
        return engine;
    }

    @Override
    public String toString() {
        return engine == Engine.DOCKER ? "docker" : "containerd";
    }
}
