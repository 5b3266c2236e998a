package io.kha.internal.model;

import io.kha.Endpoint;

/** The cluster's endpoint in a manifest, for pods that need the API before Services work. */
public final class EndpointPlaced {
    public static final String HOST = "{endpointHost}";
    public static final String PORT = "{endpointPort}";

    private EndpointPlaced() {}

    public static String in(String manifest, Endpoint endpoint) {
        return manifest.replace(HOST, endpoint.address()).replace(PORT, String.valueOf(endpoint.port()));
    }
}
