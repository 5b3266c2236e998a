package io.kha;

import io.kha.internal.pki.PemText;
import io.kha.internal.util.CheckReturnValue;
import java.util.Objects;
import java.util.Optional;

/**
 * An OpenID Connect issuer whose ID tokens log people in to the API. For several issuers, or rules on claims, use {@link
 * Kubeadm#authenticationConfig(String)} instead. Immutable: every setter returns a new value. Values are checked when a {@link Cluster}
 * is built.
 */
@CheckReturnValue
public final class Oidc extends Setting {
    private String issuer = "";
    private String clientId = "";
    private String ca = "";
    private String usernameClaim = "";
    private String usernamePrefix = "";
    private String groupsClaim = "";
    private Optional<String> groupsPrefix = Optional.empty();

    private Oidc() {}

    /** Returns the issuer with this https URL, written exactly as in the claim {@code iss} of its tokens. It needs a {@link #clientId(String)}. */
    public static Oidc issuer(String url) {
        return with(new Oidc(), v -> v.issuer = Objects.requireNonNull(url, "issuer"));
    }

    /** Sets the client for which tokens must be issued: their claim {@code aud}. */
    public Oidc clientId(String id) {
        return with(this, v -> v.clientId = Objects.requireNonNull(id, "clientId"));
    }

    /** Sets the CAs of the issuer's certificate, in PEM form. */
    public Oidc ca(String pem) {
        var text = Objects.requireNonNull(pem, "ca").isBlank() ? "" : PemText.of(pem);
        return with(this, v -> v.ca = text);
    }

    /** Sets the claim with the user's name, for example {@code email}. */
    public Oidc usernameClaim(String claim) {
        return with(this, v -> v.usernameClaim = Objects.requireNonNull(claim, "usernameClaim"));
    }

    /** Sets what is put before users' names, for example {@code oidc:}; {@code -} for nothing. */
    public Oidc usernamePrefix(String prefix) {
        return with(this, v -> v.usernamePrefix = Objects.requireNonNull(prefix, "usernamePrefix"));
    }

    /** Sets the claim with the user's groups. */
    public Oidc groupsClaim(String claim) {
        return with(this, v -> v.groupsClaim = Objects.requireNonNull(claim, "groupsClaim"));
    }

    /** Sets what is put before the names of groups. With an empty text, the issuer can name any group, also {@code system:masters}. */
    public Oidc groupsPrefix(String prefix) {
        return with(this, v -> v.groupsPrefix = Optional.of(Objects.requireNonNull(prefix, "groupsPrefix")));
    }

    /** The issuer's URL. */
    public String issuer() {
        return issuer;
    }

    /** The client for which tokens must be issued. */
    public String clientId() {
        return clientId;
    }

    /** The CAs of the issuer's certificate. The default is an empty text: those that the masters trust. */
    public String ca() {
        return ca;
    }

    /** The claim with the user's name. The default is an empty text: {@code sub}. */
    public String usernameClaim() {
        return usernameClaim;
    }

    /** What is put before users' names. The default is an empty text: nothing for the claim {@code email}, otherwise the URL and {@code #}. */
    public String usernamePrefix() {
        return usernamePrefix;
    }

    /** The claim with the user's groups. The default is an empty text: users have no groups of the issuer. */
    public String groupsClaim() {
        return groupsClaim;
    }

    /** What is put before the names of groups; empty for the default, which in a new cluster is {@code oidc:}. */
    public Optional<String> groupsPrefix() {
        return groupsPrefix;
    }

    @Override
    public String toString() {
        return "OIDC issuer";
    }
}
