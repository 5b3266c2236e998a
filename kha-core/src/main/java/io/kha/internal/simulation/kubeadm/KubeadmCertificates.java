package io.kha.internal.simulation.kubeadm;

import io.kha.internal.pki.Leaf;
import io.kha.internal.pki.LeafCheck;
import io.kha.internal.pki.LeafRequest;
import io.kha.internal.pki.Profile;
import io.kha.internal.render.KubeadmValidity;
import io.kha.internal.simulation.base.ClientCertificates;
import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.faults.OpFailure;
import io.kha.internal.simulation.host.Defaults;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.KubernetesPrograms;
import io.kha.internal.simulation.host.StaticPods;
import io.kha.internal.simulation.host.Trust;
import io.kha.internal.util.Base64Text;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Matches;
import io.kha.testing.Program;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Creates and renews kubeadm's certificates on a host. Called with the fleet's lock held. */
public record KubeadmCertificates(SimulatedHost host, Duration validity) {
    private static final String FOLDER = "/etc/kubernetes/";
    private static final String MASTERS = "system:masters";

    private static final Pattern VALIDITY = Pattern.compile("(?m)^validity=(\\w+)$");
    private static final List<String> PAIRS = List.of("apiserver", "apiserver-kubelet-client", "front-proxy-client");

    /** The kubeconfigs with a certificate, and the users in it. */
    private static final Map<String, String> USERS = Map.of(
            "admin.conf", "kubernetes-admin",
            "super-admin.conf", "kubernetes-super-admin",
            "controller-manager.conf", "system:kube-controller-manager",
            "scheduler.conf", "system:kube-scheduler");

    /** With the validity of a ClusterConfiguration, which is a year before 1.31. */
    public KubeadmCertificates(SimulatedHost host, JsonNode cluster) {
        this(host, KubernetesPrograms.kubeadm(host) >= 31 ? KubeadmValidity.in(cluster) : LeafRequest.YEAR);
    }

    /** As kubeadm without {@code --config}: by kubeadm-config, or by its defaults if the API does not answer. */
    public static KubeadmCertificates asStored(SimulatedHost host) {
        return new KubeadmCertificates(host, stored(host));
    }

    /** As {@code renew_each} in a script of kha. */
    public static KubeadmCertificates asTold(SimulatedHost host, byte[] script) {
        var text = new String(script, StandardCharsets.UTF_8);
        var told = Matches.of(VALIDITY, text).findFirst();
        var keeps = !text.contains("\nvalidity_is_set=")
                && KubeadmValidity.chosen(stored(host)).isPresent();
        return told.isEmpty() || keeps
                ? asStored(host)
                : new KubeadmCertificates(host, Json.object().put(KubeadmValidity.FIELD, told.get()));
    }

    private static JsonNode stored(SimulatedHost host) {
        try {
            return HostParts.of(host).validity.expired(FOLDER + "admin.conf")
                    ? Json.object()
                    : new KubeadmAddons(host).stored();
        } catch (OpFailure _) {
            return Json.object();
        }
    }

    private Leaf sign(LeafRequest request, String authority) {
        return Trust.issue(host, request.validity(validity), authority);
    }

    /** A user's certificate; {@link ClientCertificates#NONE} for nodes, whose kubelets request their  */
    Leaf client(String user) {
        var group = user.equals("kubernetes-admin") && KubernetesPrograms.kubeadm(host) >= 29
                ? "kubeadm:cluster-admins"
                : user.startsWith("kubernetes-") ? MASTERS : "";
        return USERS.containsValue(user) ? sign(ClientCertificates.client(user, group), "ca") : ClientCertificates.NONE;
    }

    private Leaf pair(String name) {
        return switch (name) {
            case "apiserver" -> { // a renewal keeps the names
                var old = host.text(Trust.PKI + "apiserver.crt");
                yield serving(old.contains("-----END CERTIFICATE-----") ? LeafCheck.names(old) : List.of());
            }
            case "apiserver-kubelet-client" ->
                sign(ClientCertificates.client("kube-apiserver-kubelet-client", MASTERS), "ca");
            default -> sign(ClientCertificates.client(name, ""), "front-proxy-ca");
        };
    }

    private Leaf serving(List<String> more) {
        var names = Lists.with(more, host.name(), host.address(), "kubernetes.default.svc");
        return sign(LeafRequest.host(Profile.SERVER, "kube-apiserver", names), "ca");
    }

    /** Creates the apiserver's certificate anew, with the names of a ClusterConfiguration. */
    public void issueServing(JsonNode cluster) {
        write("apiserver", serving(JsonTrees.texts(cluster.at("/apiServer/certSANs"))));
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
        write(name, PAIRS.contains(name) ? pair(name) : sign(ClientCertificates.client(host.name(), ""), "etcd/ca"));
    }

    /** Creates the certificates and keys for a stacked etcd anew. */
    public void etcd() {
        List.of("etcd/server", "etcd/peer", "etcd/healthcheck-client", "apiserver-etcd-client")
                .forEach(name -> write(name, sign(ClientCertificates.client(host.name(), ""), "etcd/ca")));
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

    /** Renews what {@code kubeadm upgrade} does with the pods other than etcd. */
    void upgrade(boolean stacked) {
        Stream.concat(PAIRS.stream(), USERS.keySet().stream().sorted()).forEach(this::renew);
        if (stacked) {
            issue("apiserver-etcd-client");
        }
    }

    /** Runs {@code kubeadm certs renew} for one certificate or for {@code all}. */
    public CommandAnswer renew(String name) {
        if (name.equals("all")
                && (host.file(StaticPods.FOLDER + "/etcd.yaml").exists()
                        || host.file(Trust.PKI + "etcd/healthcheck-client.crt").exists())) {
            etcd();
        }
        var said = new StringBuilder();
        for (var pair : PAIRS) {
            if (List.of("all", pair).contains(name)) {
                var there = host.file(Trust.PKI + pair + ".crt").isFile();
                if (there) {
                    write(pair, pair(pair));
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
                var leaf = client(user.getValue());
                if (!text.isEmpty()) {
                    write(
                            FOLDER + user.getKey(),
                            "0600",
                            text.replaceFirst(
                                            "(client-certificate-data: )\\S+",
                                            "$1" + Base64Text.encode(leaf.certificate()))
                                    .replaceFirst(
                                            "(client-key-data: )\\S+",
                                            "$1" + Base64Text.encode(leaf.key().revealText())));
                }
                said.append(text.isEmpty() ? "MISSING! " : "")
                        .append("certificate embedded in ")
                        .append(user.getKey())
                        .append('\n');
            }
        }
        return said.isEmpty()
                ? Defaults.unknown(List.of("kubeadm", "certs", "renew", name))
                : Program.ok(said.toString());
    }
}
