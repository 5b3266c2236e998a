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
public final class HttpProxy extends Setting {
    private String url = "";
    private Optional<String> user = Optional.empty();
    private Optional<Secret> password = Optional.empty();
    private List<String> noProxy = List.of();

    private HttpProxy() {}

    /** Returns a proxy for both http and https, such as {@code http://proxy.example.org:3128}. */
    public static HttpProxy at(String url) {
        return with(new HttpProxy(), v -> v.url = Given.path("url", url));
    }

    /** Sets the user for basic authentication. */
    public HttpProxy user(String user) {
        return with(this, v -> v.user = Optional.of(Given.word("user", user)));
    }

    /** Sets the user's password, as it is typed: kha does the escaping. */
    public HttpProxy password(Secret password) {
        return with(this, v -> v.password = Optional.of(Objects.requireNonNull(password, "password")));
    }

    /**
     * Sets what hosts reach without the proxy: names, domains such as {@code .example.org}, addresses and networks. kha adds the cluster's hosts,
     * endpoint, networks and DNS domain. apt understands no networks.
     */
    public HttpProxy noProxy(String... names) {
        Objects.requireNonNull(names, "noProxy");
        return with(this, v -> v.noProxy = Given.names("noProxy", Arrays.asList(names)));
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
    public String toString() {
        // a URL that was not checked yet may have a password
        return "proxy " + url.substring(url.lastIndexOf('@') + 1)
                + user.map(" as "::concat).orElse("");
    }
}
