package io.kha;

import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The HTTP proxy through which hosts fetch packages and images. Immutable: every setter returns a new value. Values are checked when a
 * {@link Cluster} is built.
 */
@CheckReturnValue
public final class HttpProxy {
    private final String url;
    private final Optional<String> user;
    private final Optional<Secret> password;
    private final List<String> noProxy;

    private HttpProxy(String url, Optional<String> user, Optional<Secret> password, List<String> noProxy) {
        this.url = url;
        this.user = user;
        this.password = password;
        this.noProxy = noProxy;
    }

    /** Returns a proxy for both http and https, such as {@code http://proxy.example.org:3128}. */
    public static HttpProxy at(String url) {
        return new HttpProxy(Given.path("url", url), Optional.empty(), Optional.empty(), List.of());
    }

    /** Sets the user for basic authentication. */
    public HttpProxy user(String user) {
        return new HttpProxy(url, Optional.of(Given.word("user", user)), password, noProxy);
    }

    /** Sets the user's password, as it is typed: kha does the escaping. */
    public HttpProxy password(Secret password) {
        return new HttpProxy(url, user, Optional.of(Objects.requireNonNull(password, "password")), noProxy);
    }

    /**
     * Sets what hosts reach without the proxy: names, domains such as {@code .example.org}, addresses and networks. kha adds the cluster's hosts,
     * endpoint, networks and DNS domain. apt understands no networks.
     */
    public HttpProxy noProxy(String... names) {
        Objects.requireNonNull(names, "noProxy");
        return new HttpProxy(url, user, password, Given.names("noProxy", Arrays.asList(names)));
    }

    /** The address of the proxy. */
    public String url() {
        return url;
    }

    /** The user; empty if the proxy asks for none. */
    public Optional<String> user() {
        return user;
    }

    /** The password; empty if the proxy asks for none. */
    public Optional<Secret> password() {
        return password;
    }

    /** What hosts reach without the proxy, besides the cluster itself. */
    public List<String> noProxy() {
        return noProxy;
    }

    @Override
    public boolean equals(Object o) {
        return o instanceof HttpProxy p
                && url.equals(p.url)
                && user.equals(p.user)
                && password.equals(p.password)
                && noProxy.equals(p.noProxy);
    }

    @Override
    public int hashCode() {
        return Objects.hash(url, user, password, noProxy);
    }

    @Override
    public String toString() {
        // a URL that was not checked yet may have a password
        return "proxy " + url.substring(url.lastIndexOf('@') + 1)
                + user.map(" as "::concat).orElse("");
    }
}
