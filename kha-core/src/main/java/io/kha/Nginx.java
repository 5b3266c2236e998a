package io.kha;

import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import java.util.Optional;

/**
 * The load balancer behind a {@link Vip} or a {@link NodeProxy}: a separate nginx ({@code kha-nginx}), which does not touch any other nginx on the host. Immutable:
 * every setter returns a new value.
 */
@CheckReturnValue
public final class Nginx extends Setting {
    /** The default image of the container. */
    public static final String IMAGE = "nginx:1.28";

    private Optional<Boolean> inContainer = Optional.empty();
    private String image = IMAGE;

    Nginx() {}

    /** Runs the load balancer in a Docker container. */
    public Nginx container() {
        return with(this, v -> v.inContainer = Optional.of(true));
    }

    /** Runs the load balancer as the distribution's package. */
    public Nginx packaged() {
        return with(this, v -> v.inContainer = Optional.of(false));
    }

    /** Sets the image of the container, a full name with a tag. Only for a load balancer in a container. */
    public Nginx image(String image) {
        return with(this, v -> v.image = Given.word("image", image));
    }

    /** Whether the load balancer runs in a Docker container, and not as the distribution's package. The default is empty: in a container if the runtime is Docker. */
    public Optional<Boolean> inContainer() {
        return inContainer;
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
