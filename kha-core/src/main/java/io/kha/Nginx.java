package io.kha;

import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;

/**
 * The load balancer behind a {@link Vip} or a {@link NodeProxy}: a separate nginx ({@code kha-nginx}), which does not touch any other nginx on the host. Immutable:
 * every setter returns a new value.
 */
@CheckReturnValue
public final class Nginx extends Setting {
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

    private Mode mode = Mode.AUTO;
    private String image = IMAGE;

    Nginx() {}

    /** Runs the load balancer in a Docker container. */
    public Nginx container() {
        return with(this, v -> v.mode = Mode.CONTAINER);
    }

    /** Runs the load balancer as the distribution's package. */
    public Nginx packaged() {
        return with(this, v -> v.mode = Mode.PACKAGE);
    }

    /** Sets the image of the container, a full name with a tag. Only for a load balancer in a container. */
    public Nginx image(String image) {
        return with(this, v -> v.image = Given.word("image", image));
    }

    /** How the load balancer runs. */
    public Mode mode() {
        return mode;
    }

    /** The image of the container. The default is {@link #IMAGE}. */
    public String image() {
        return image;
    }

    @Override
    public String toString() {
        return "nginx";
    }
}
