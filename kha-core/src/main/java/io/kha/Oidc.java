package io.kha;

import io.kha.internal.pki.PemText;
import java.util.List;
import java.util.Objects;

/**
 * An OpenID Connect issuer whose ID tokens log people in to the API. For several issuers, or rules on claims, use {@link
 * Kubeadm#authenticationConfig(String)} instead. Immutable: every setter returns a new value. Values are checked when a {@link Cluster}
 * is built.
 */
public final class Oidc {
    private final String issuer;
    private final String clientId;
    private final String ca;
    private final String usernameClaim;
    private final String usernamePrefix;
    private final String groupsClaim;
    private final String groupsPrefix;

    private Oidc(
            String issuer,
            String clientId,
            String ca,
            String usernameClaim,
            String usernamePrefix,
            String groupsClaim,
            String groupsPrefix) {
        this.issuer = issuer;
        this.clientId = clientId;
        this.ca = ca;
        this.usernameClaim = usernameClaim;
        this.usernamePrefix = usernamePrefix;
        this.groupsClaim = groupsClaim;
        this.groupsPrefix = groupsPrefix;
    }

    /** Returns the issuer with this https URL, written exactly as in the claim {@code iss} of its tokens. It needs a {@link #clientId(String)}. */
    public static Oidc issuer(String url) {
        return new Oidc(Objects.requireNonNull(url, "issuer"), "", "", "", "", "", "");
    }

    /** Sets the client for which tokens must be issued: their claim {@code aud}. */
    public Oidc clientId(String id) {
        return new Oidc(
                issuer,
                Objects.requireNonNull(id, "clientId"),
                ca,
                usernameClaim,
                usernamePrefix,
                groupsClaim,
                groupsPrefix);
    }

    /** Sets the authorities of the issuer's certificate, in PEM form. */
    public Oidc ca(String pem) {
        var text = Objects.requireNonNull(pem, "ca").isBlank() ? "" : PemText.of(pem);
        return new Oidc(issuer, clientId, text, usernameClaim, usernamePrefix, groupsClaim, groupsPrefix);
    }

    /** Sets the claim with the user's name, for example {@code email}. */
    public Oidc usernameClaim(String claim) {
        return new Oidc(
                issuer,
                clientId,
                ca,
                Objects.requireNonNull(claim, "usernameClaim"),
                usernamePrefix,
                groupsClaim,
                groupsPrefix);
    }

    /** Sets what is put before users' names, for example {@code oidc:}; {@code -} for nothing. */
    public Oidc usernamePrefix(String prefix) {
        return new Oidc(
                issuer,
                clientId,
                ca,
                usernameClaim,
                Objects.requireNonNull(prefix, "usernamePrefix"),
                groupsClaim,
                groupsPrefix);
    }

    /** Sets the claim with the user's groups. */
    public Oidc groupsClaim(String claim) {
        return new Oidc(
                issuer,
                clientId,
                ca,
                usernameClaim,
                usernamePrefix,
                Objects.requireNonNull(claim, "groupsClaim"),
                groupsPrefix);
    }

    /** Sets what is put before the names of groups. Without a prefix the issuer can name any group, also {@code system:masters}. */
    public Oidc groupsPrefix(String prefix) {
        return new Oidc(
                issuer,
                clientId,
                ca,
                usernameClaim,
                usernamePrefix,
                groupsClaim,
                Objects.requireNonNull(prefix, "groupsPrefix"));
    }

    /** The issuer's URL. */
    public String issuer() {
        return issuer;
    }

    /** The client for which tokens must be issued. */
    public String clientId() {
        return clientId;
    }

    /** The authorities of the issuer's certificate. The default is an empty text: those that the masters trust. */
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

    /** What is put before the names of groups. The default is nothing. */
    public String groupsPrefix() {
        return groupsPrefix;
    }

    private List<String> all() {
        return List.of(issuer, clientId, ca, usernameClaim, usernamePrefix, groupsClaim, groupsPrefix);
    }

    @Override
    public boolean equals(Object o) {
        return o instanceof Oidc other && all().equals(other.all());
    }

    @Override
    public int hashCode() {
        return all().hashCode();
    }

    @Override
    public String toString() {
        return "OIDC issuer";
    }
}
