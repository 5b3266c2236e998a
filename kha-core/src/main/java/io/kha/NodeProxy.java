package io.kha;

import io.kha.internal.util.CheckReturnValue;
import java.util.function.UnaryOperator;

/**
 * An endpoint for networks that carry no virtual address: nginx on every node listens at 127.0.0.1, and spreads the node's requests over
 * the apiservers that are ready. Immutable: every setter returns a new value. Create one with {@link Endpoint#nodeProxy()}. Values are
 * checked when a {@link Cluster} is built.
 */
@CheckReturnValue
public final class NodeProxy extends Setting implements Endpoint {

    private int port = 8443;
    private Nginx nginx = new Nginx();

    NodeProxy() {}

    /** Sets the port at which the proxy listens on every node. The default is 8443. */
    public NodeProxy port(int port) {
        return with(this, v -> v.port = port);
    }

    /** Changes the settings of nginx. */
    public NodeProxy nginx(UnaryOperator<Nginx> change) {
        return with(this, v -> v.nginx = changed("nginx", nginx, change));
    }

    /** Always 127.0.0.1. */
    @Override
    public String address() {
        return "127.0.0.1";
    }

    /** The port of the proxy. The default is 8443. */
    @Override
    public int port() {
        return port;
    }

    /** The settings of the proxy's nginx. */
    public Nginx loadBalancer() {
        return nginx;
    }

    @Override
    public String toString() {
        return hostPort();
    }
}
