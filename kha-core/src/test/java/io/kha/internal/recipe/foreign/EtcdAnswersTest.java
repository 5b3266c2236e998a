package io.kha.internal.recipe.foreign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Etcd;
import io.kha.Programs;
import io.kha.internal.pki.Issuer;
import io.kha.internal.pki.KeyMaker;
import io.kha.internal.pki.LeafRequest;
import io.kha.internal.pki.Profile;
import io.kha.internal.recipe.identity.ClusterIdentity;
import io.kha.internal.render.Namespace;
import io.kha.internal.render.Tool;
import io.kha.internal.shell.Words;
import io.kha.transport.CommandAnswer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The question to an existing etcd, with the machine's etcd and curl. */
class EtcdAnswersTest {
    private static final String LIVE = "https://127.0.0.1:2379";
    private static final String DEAD = "https://127.0.0.1:2479";

    @TempDir
    Path folder;

    private EtcdAnswers answers(String file) throws IOException {
        return EtcdAnswers.of(new CommandAnswer(0, Files.readString(folder.resolve(file)), ""), List.of(LIVE, DEAD));
    }

    @Test
    void etcdTellsHowManyKeysItHasAndWhose() throws IOException {
        List.of("ip", "etcd", "etcdctl", "curl").forEach(Tool::of);
        var issuer = new Issuer(new SecureRandom(), KeyMaker.ecdsa(new SecureRandom()));
        var ca = issuer.authority("etcd-ca", Duration.ofDays(1), Instant.now());
        var leaf = issuer.leaf(ca, LeafRequest.host(Profile.PEER, "etcd", List.of("127.0.0.1")), Instant.now());
        Files.writeString(folder.resolve("ca"), ca.certificate());
        Files.writeString(folder.resolve("crt"), leaf.certificate());
        Files.write(folder.resolve("key"), leaf.key().reveal());
        Files.write(folder.resolve("ca-key"), ca.key().reveal());
        var cluster = Cluster.of(
                "prod",
                c -> c.kubernetes("1.36.2")
                        .masters("10.0.0.1")
                        .network(Cni.bridge("10.244.0.0/16"))
                        .programs(Programs.present())
                        .etcd(Etcd.existing(e -> e.endpoints(LIVE, DEAD)
                                .caFile(folder + "/ca")
                                .certFile(folder + "/crt")
                                .keyFile(folder + "/key"))));
        var statuses = new Namespace().run(folder, """
                cd %s
                ask() { %s >"$1" && echo answered || echo unanswered; }
                put() { ETCDCTL_API=3 etcdctl --endpoints=%s --cacert=ca --cert=crt --key=key put "$@" >/dev/null 2>&1; }
                ip link set lo up
                etcd --data-dir data --listen-client-urls %3$s --advertise-client-urls %3$s --election-timeout 100 --heartbeat-interval 20 \\
                  --cert-file crt --key-file key --trusted-ca-file ca --client-cert-auth --enable-grpc-gateway=false >log 2>&1 &
                for turn in {1..300}; do put /registry-of-others/key v && break; sleep 0.1; done
                ask empty
                put /registry/namespaces/default v
                put /registry/configmaps/kube-system/extension-apiserver-authentication <ca
                ask used
                mv ca-key key
                ask wrong
                """.formatted(
                        folder, Words.quote(EtcdAnswers.read(cluster).argv()), LIVE));
        assertEquals("answered\nanswered\nunanswered\n", statuses);
        var empty = answers("empty").data().get(LIVE);
        assertEquals(new EtcdAnswers.Data(empty.etcd(), 0, ClusterIdentity.NONE), empty);
        assertTrue(empty.etcd() != 0);
        assertEquals(
                new EtcdAnswers.Data(empty.etcd(), 2, ClusterIdentity.of("", Stream.of(ca.certificate()))),
                answers("used").data().get(LIVE));
        assertTrue(answers("used").failures().startsWith(DEAD + " (curl: (7) "), answers("used")::failures);
        assertTrue(answers("wrong").failures().startsWith(LIVE + " (curl: "), answers("wrong")::failures);
    }
}
