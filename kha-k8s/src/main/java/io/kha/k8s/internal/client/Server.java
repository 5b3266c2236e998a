package io.kha.k8s.internal.client;

import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;

/**
 * An apiserver as a URL names it, or a program in the cluster.
 *
 * @param host the name or address, which its certificate has; IPv6 without brackets
 * @param path the URL's, which comes before that of a request which names no server; mostly nothing
 * @param tls false for a program in the cluster, which gets no credentials
 */
public record Server(String host, int port, String path, boolean tls) {

    /**
     * Reads one.
     *
     * @throws IllegalArgumentException when the text is no http or https URL
     */
    static Server of(String text) {
        try {
            var url = new URI(text.strip()).toURL();
            if (url.getProtocol().matches("https?") && !url.getHost().isEmpty()) {
                return new Server(
                        url.getHost().replaceAll("[\\[\\]]", ""),
                        url.getPort() < 0 ? url.getDefaultPort() : url.getPort(),
                        url.getPath().replaceAll("/$", ""),
                        url.getProtocol().equals("https"));
            }
        } catch (MalformedURLException | URISyntaxException | IllegalArgumentException e) {
            throw new IllegalArgumentException("not an http or https URL", e);
        }
        throw new IllegalArgumentException("not an http or https URL");
    }

    /** The path and query to ask this server for. */
    String pathAndQuery(Request request) {
        return (request.anywhere() ? path : "") + request.pathAndQuery();
    }

    /** As the field {@code Host} has it. */
    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + (port == (tls ? 443 : 80) ? "" : ":" + port);
    }
}
