package io.kha.internal.simulation.kubeadm;

import io.kha.internal.pki.Leaf;
import io.kha.internal.pki.LeafCheck;
import io.kha.internal.pki.LeafRequest;
import io.kha.internal.pki.Profile;
import io.kha.internal.simulation.base.ClientCertificates;
import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.host.Defaults;
import io.kha.internal.simulation.host.StaticPods;
import io.kha.internal.simulation.host.Trust;
import io.kha.internal.util.Lists;
import io.kha.testing.Program;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** Creates and renews kubeadm's certificates on a host, each for a year. Called with the fleet's lock held. */
public record KubeadmCertificates(SimulatedHost host) {
    private static final String FOLDER = "/etc/kubernetes/";
    private static final String MASTERS = "system:masters";

    private static final List<String> PAIRS = List.of("apiserver", "apiserver-kubelet-client", "front-proxy-client");

    /** The kubeconfigs with a certificate, and the users in it. */
    private static final Map<String, String> USERS = Map.of(
            "admin.conf", "kubernetes-admin",
            "super-admin.conf", "kubernetes-super-admin",
            "controller-manager.conf", "system:kube-controller-manager",
            "scheduler.conf", "system:kube-scheduler");

    /** A user's certificate; {@link ClientCertificates#NONE} for nodes, whose kubelets request their own. */
    Leaf client(String user) {
        return USERS.containsValue(user)
                ? Trust.issue(
                        host, ClientCertificates.client(user, user.startsWith("kubernetes-") ? MASTERS : ""), "ca")
                : ClientCertificates.NONE;
    }

    private Leaf pair(String name) {
        return switch (name) {
            case "apiserver" -> { // a renewal keeps the names
                var old = host.text(Trust.PKI + "apiserver.crt");
                yield serving(old.contains("-----END CERTIFICATE-----") ? LeafCheck.names(old) : List.of());
            }
            case "apiserver-kubelet-client" ->
                Trust.issue(host, ClientCertificates.client("kube-apiserver-kubelet-client", MASTERS), "ca");
            default -> Trust.issue(host, ClientCertificates.client(name, ""), "front-proxy-ca");
        };
    }

    private Leaf serving(List<String> more) {
        var names = Lists.with(more, host.name(), host.address(), "kubernetes.default.svc");
        return Trust.issue(host, LeafRequest.host(Profile.SERVER, "kube-apiserver", names), "ca");
    }

    /** Creates the apiserver's certificate anew, with the names of a ClusterConfiguration. */
    public void issueServing(JsonNode cluster) {
        write("apiserver", serving(Json.texts(cluster.at("/apiServer/certSANs"))));
    }

    /** Creates the missing certificates and keys of a control plane. */
    void place(JsonNode cluster) {
        if (!host.file(Trust.PKI + "apiserver.crt").isFile()) {
            issueServing(cluster);
        }
        PAIRS.stream()
                .filter(name -> !host.file(Trust.PKI + name + ".crt").isFile())
                .forEach(name -> write(name, pair(name)));
    }

    /** Creates a certificate with its key anew. */
    public void issue(String path) {
        var name = path.replace(Trust.PKI, "").replace(".crt", "");
        write(
                name,
                PAIRS.contains(name)
                        ? pair(name)
                        : Trust.issue(host, ClientCertificates.client(host.name(), ""), "etcd/ca"));
    }

    /** Creates the certificates and keys for a stacked etcd anew. */
    public void etcd() {
        List.of("etcd/server", "etcd/peer", "etcd/healthcheck-client", "apiserver-etcd-client")
                .forEach(name -> write(name, Trust.issue(host, ClientCertificates.client(host.name(), ""), "etcd/ca")));
    }

    private void write(String name, Leaf leaf) {
        write(Trust.PKI + name + ".crt", "0644", leaf.certificate());
        var key = host.file(Trust.PKI + name + ".key"); // kubeadm writes into a file that is there
        write(
                Trust.PKI + name + ".key",
                key.isFile() ? key.mode() : "0600",
                leaf.key().revealText());
    }

    private void write(String path, String mode, String text) {
        host.write(path, mode, "root:root", text.getBytes(StandardCharsets.UTF_8));
    }

    /** Runs {@code kubeadm certs renew} for one certificate or for {@code all}. */
    public static CommandAnswer renew(SimulatedHost host, List<String> argv) {
        var name = argv.get(argv.indexOf("renew") + 1);
        var own = new KubeadmCertificates(host);
        if (name.equals("all")
                && (host.file(StaticPods.FOLDER + "/etcd.yaml").exists()
                        || host.file(Trust.PKI + "etcd/healthcheck-client.crt").exists())) {
            own.etcd();
        }
        var said = new StringBuilder();
        for (var pair : PAIRS) {
            if (List.of("all", pair).contains(name)) {
                var there = host.file(Trust.PKI + pair + ".crt").isFile();
                if (there) {
                    own.write(pair, own.pair(pair));
                }
                said.append(there ? "" : "MISSING! ")
                        .append("certificate ")
                        .append(pair)
                        .append('\n');
            }
        }
        for (var user : new TreeMap<>(USERS).entrySet()) {
            if (List.of("all", user.getKey()).contains(name)) {
                var text = host.text(FOLDER + user.getKey());
                var data = Json.base64(own.client(user.getValue()).certificate());
                if (!text.isEmpty()) {
                    own.write(
                            FOLDER + user.getKey(),
                            "0600",
                            text.replaceFirst("(client-certificate-data: )\\S+", "$1" + data));
                }
                said.append(text.isEmpty() ? "MISSING! " : "")
                        .append("certificate embedded in ")
                        .append(user.getKey())
                        .append('\n');
            }
        }
        return said.isEmpty() ? Defaults.unknown(argv) : Program.ok(said.toString());
    }
}
