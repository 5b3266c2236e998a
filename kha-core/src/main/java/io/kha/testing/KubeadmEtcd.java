package io.kha.testing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kha.internal.model.Ip;
import io.kha.transport.CommandAnswer;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** kubeadm's own etcd member on a master. Called with the fleet's lock held. */
record KubeadmEtcd(SimulatedHost host, ObjectNode cluster) {
    /** How an apiserver reaches etcd, in the form of kubeadm's {@code etcd.external}. */
    JsonNode client() {
        if (!isStacked()) {
            return cluster.at("/etcd/external");
        }
        var client = Json.object()
                .put("caFile", KubeadmNode.PKI + "etcd/ca.crt")
                .put("certFile", KubeadmNode.PKI + "apiserver-etcd-client.crt")
                .put("keyFile", KubeadmNode.PKI + "apiserver-etcd-client.key");
        client.putArray("endpoints")
                .add(host.address().contains(":") ? "https://[::1]:2379" : "https://127.0.0.1:2379");
        return client;
    }

    boolean isStacked() {
        return !cluster.at("/etcd/external").isObject();
    }

    private String url() {
        return "https://" + Ip.bracketed(host.address());
    }

    void found() {
        if (isStacked()) {
            write("new", host.name() + "=" + url() + ":2380");
        }
    }

    void join(EtcdCluster etcd) {
        if (!isStacked()) {
            return;
        }
        var peer = url() + ":2380";
        if (etcd.members.values().stream().anyMatch(m -> m.learner && !m.peerUrl.equals(peer))) {
            throw new OpFailure(1, "etcdserver: too many learner members in cluster");
        }
        if (host.fleet().world().etcd.running(etcd).size() < etcd.voters()) {
            throw new OpFailure(1, "error execution phase check-etcd: etcd cluster is not healthy");
        }
        if (etcd.byPeer(peer) == null) {
            EtcdClusters.add(etcd, host.name(), peer, false);
        }
        write(
                "existing",
                etcd.members.values().stream()
                        .map(m -> m.name + "=" + m.peerUrl)
                        .collect(Collectors.joining(",")));
    }

    private void write(String state, String members) {
        new KubeadmCertificates(host).etcd();
        var local = cluster.at("/etcd/local");
        var text = Json.text(
                "etcd.yaml",
                Map.of(
                        "name",
                        host.name(),
                        "data",
                        local.path("dataDir").asText("/var/lib/etcd"),
                        "url",
                        url(),
                        "members",
                        members,
                        "state",
                        state));
        host.write(StaticPods.FOLDER + "/etcd.yaml", text + KubeadmConfig.extraArgs(local));
    }

    /** Runs kha's script for the etcdctl of the member's image. */
    static CommandAnswer etcdctl(SimulatedHost host, List<String> argv, byte[] input) {
        return Processes.of(host, "etcd").isEmpty()
                ? Program.failed(1, "the static pod of etcd does not run\n")
                : new EtcdctlProgram(host.fleet().world().etcd).run(host, argv.subList(4, argv.size()), input);
    }
}
