package io.kha;

import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import io.kha.transport.Engine;
import java.util.Objects;

/**
 * The load balancer behind a {@link Vip} or a {@link NodeProxy}: a separate nginx ({@code kha-nginx}), which does not touch any other nginx on the host. Immutable:
 * every setter returns a new value.
 */
@CheckReturnValue
public final class Nginx {
    /** How the load balancer runs. */
    public enum Mode {
        /** In a Docker container if the runtime is Docker, otherwise as the distribution's package. */
        AUTO,
        /** In a Docker container. */
        CONTAINER,
        /** As the distribution's package. */
        PACKAGE
    }

    /** The default image of the container. */
    public static final String IMAGE = "nginx:1.28";

    static final Nginx DEFAULT = new Nginx(Mode.AUTO, IMAGE);

    private final Mode mode;
    private final String image;

    private Nginx(Mode mode, String image) {
        this.mode = mode;
        this.image = image;
    }

    /** Runs the load balancer in a Docker container. */
    public Nginx container() {
        return new Nginx(Mode.CONTAINER, image);
    }

    /** Runs the load balancer as the distribution's package. */
    public Nginx packaged() {
        return new Nginx(Mode.PACKAGE, image);
    }

    /** Sets the image of the container, a full name with a tag. Only for a load balancer in a container. */
    public Nginx image(String image) {
        return new Nginx(mode, Given.word("image", image));
    }

    /** How the load balancer runs. */
    public Mode mode() {
        return mode;
    }

    /** Returns whether the load balancer runs in a container if this is the cluster's runtime. */
    public boolean containers(ContainerRuntime runtime) {
        return mode == Mode.CONTAINER || (mode == Mode.AUTO && runtime.engine() == Engine.DOCKER);
    }

    /** The image of the container. The default is {@link #IMAGE}. */
    public String image() {
        return image;
    }

    @Override
    public boolean equals(Object o) {
        return o instanceof Nginx n && mode == n.mode && image.equals(n.image);
    }

    @Override
    public int hashCode() {
        return Objects.hash(mode, image);
    }

    @Override
    public String toString() {
        return "nginx";
    }
}
