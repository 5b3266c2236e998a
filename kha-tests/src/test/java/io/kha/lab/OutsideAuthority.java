package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.InvalidClusterException;
import io.kha.Kha;
import java.nio.file.Path;
import java.util.List;

/** Somebody else's authorities, kept with openssl in a folder for requests. */
record OutsideAuthority(Path folder) {
    static OutsideAuthority in(Path folder) {
        var made = new OutsideAuthority(folder);
        made.sh(
                "for each in cluster etcd front-proxy; do mkdir $each; openssl req -x509 -newkey rsa:2048 -nodes -days 900 -subj /CN=outside-$each -keyout $each/ca.key -out $each/ca.crt; done");
        return made;
    }

    void sign(List<Path> requests, int days) {
        for (var request : requests) {
            sh("cd " + request.getParent() + "; openssl x509 -req -copy_extensions copy -CA ca.crt -CAkey ca.key -days "
                    + days + " -in " + request + " -out " + request.toString().replace(".csr", ".crt"));
        }
    }

    void sh(String script) {
        Command.run(List.of("sh", "-ec", "cd \"$0\"; " + script, folder.toString()))
                .orFail("openssl");
    }

    /** The cluster with what the folder has now. */
    Cluster of(Cluster cluster) {
        return cluster.with(c -> c.binaries(cluster.binaries().orElseThrow().signedIn(folder)));
    }

    /** Checks that a certificate for another key, an authority that has ended and one that is none are refused by their files. */
    void wrongFilesAreRefused(Kha kha, Cluster cluster) {
        var leaf = "cluster/" + cluster.workers().getFirst().name() + "_proxy.crt";
        sh("cp " + leaf
                + " good; openssl req -x509 -CA cluster/ca.crt -CAkey cluster/ca.key -key etcd/ca.key -subj /CN=system:kube-proxy -addext extendedKeyUsage=clientAuth -out "
                + leaf);
        var plan = kha.plan(of(cluster));
        assertTrue(
                plan.errors().toString().contains(leaf + ": the certificate does not match the host's key"),
                plan::summary);
        sh("mv good " + leaf + "; cp etcd/ca.crt etcd.good; cp cluster/ca.crt cluster.good; cp " + leaf
                + " cluster/ca.crt; openssl x509 -in etcd.good -key etcd/ca.key -days 0 -out etcd/ca.crt; sleep 1");
        var said =
                assertThrows(InvalidClusterException.class, () -> of(cluster)).getMessage();
        assertTrue(
                said.contains("cluster/ca.crt: the certificate is not a CA certificate")
                        && said.contains("etcd/ca.crt: the certificate expired"),
                said);
        sh("mv etcd.good etcd/ca.crt; mv cluster.good cluster/ca.crt");
    }
}
