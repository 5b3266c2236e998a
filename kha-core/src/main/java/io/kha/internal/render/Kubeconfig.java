package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.Secret;
import io.kha.internal.pki.Leaf;
import io.kha.internal.releases.Release;
import io.kha.internal.util.Base64Text;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Kubeconfig files: the API's address, the CA to trust, and the client's credentials. */
public final class Kubeconfig {
    /** The path of the administrator's kubeconfig, which kubeadm writes on each master. */
    public static final String ADMIN = "/etc/kubernetes/admin.conf";

    private static final Pattern AUTHORITY = Pattern.compile(
            "certificate-authority-data[\"']?\\s*:\\s*[\"']?((?:[A-Za-z0-9+/]{4})++(?:[A-Za-z0-9+/]{2,3})?)");
    private static final Pattern SERVER = Pattern.compile("(?m)^( *server: )\\S+");

    private Kubeconfig() {}

    /**
     * A kubeconfig with a client certificate. As the discovery file of {@code kubeadm join} it replaces a token: kubeadm uses the
     * embedded certificate to request the node's own certificate.
     *
     * @param cluster the cluster's name in the file
     * @param server the API's URL, {@code https://...}
     * @param ca the cluster's CA certificate in PEM form
     * @param user the client's name in the file
     * @param client the client's certificate and key
     */
    public static Secret withClient(String cluster, String server, String ca, String user, Leaf client) {
        var shown = new Tree()
                .set("client-certificate-data", Base64Text.encode(client.certificate()))
                .set("client-key-data", Base64Text.encode(client.key().revealText()));
        return Secret.of(Yaml.write(document(cluster, server, ca, user, shown)));
    }

    /** A kubeconfig with another client certificate and key in place of its embedded ones. */
    public static Secret withClient(Secret kubeconfig, Leaf client) {
        return Secret.of(kubeconfig
                .revealText()
                .replaceFirst("(client-certificate-data: )\\S+", "$1" + Base64Text.encode(client.certificate()))
                .replaceFirst(
                        "(client-key-data: )\\S+",
                        "$1" + Base64Text.encode(client.key().revealText())));
    }

    /** The kubeconfig of a kubelet that has its certificate and key in a file. */
    public static String ofKubelet(Cluster cluster, String ca, String file) {
        var shown = new Tree().set("client-certificate", file).set("client-key", file);
        var server = "https://" + cluster.endpoint().hostPort();
        // Scripts edit these values as kubeadm writes them, without quotes.
        return Yaml.write(document("default-cluster", server, ca, "default-auth", shown))
                .replace("\"", "");
    }

    /** The CA certificate in a kubeconfig, in PEM form; empty if there is none. */
    public static Optional<String> authority(Secret kubeconfig) {
        var data = AUTHORITY.matcher(kubeconfig.revealText());
        return data.find() ? Optional.of(Base64Text.decode(data.group(1))) : Optional.empty();
    }

    /** The administrator's kubeconfig for clients elsewhere. kubeadm before 1.12 writes one for the apiserver of its own host alone. */
    public static Secret atEndpoint(Secret admin, Cluster cluster) {
        return Release.of(cluster).joins()
                ? admin
                : at(admin, "https://" + cluster.endpoint().hostPort());
    }

    /** A kubeconfig with another server, {@code https://...}. */
    public static Secret at(Secret kubeconfig, String server) {
        return Secret.of(SERVER.matcher(kubeconfig.revealText()).replaceAll("$1" + server));
    }

    private static Tree document(String cluster, String server, String ca, String user, Tree shown) {
        var context = user + "@" + cluster;
        return Tree.of("v1", "Config")
                .set(
                        "clusters",
                        List.of(new Tree()
                                .set("name", cluster)
                                .set(
                                        "cluster",
                                        new Tree()
                                                .set("certificate-authority-data", Base64Text.encode(ca))
                                                .set("server", server))
                                .fields()))
                .set(
                        "users",
                        List.of(new Tree().set("name", user).set("user", shown).fields()))
                .set(
                        "contexts",
                        List.of(new Tree()
                                .set("name", context)
                                .set(
                                        "context",
                                        new Tree().set("cluster", cluster).set("user", user))
                                .fields()))
                .set("current-context", context);
    }
}
