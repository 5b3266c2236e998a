package embedded;

import io.kha.*;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Plan;
import io.kha.Programs;
import io.kha.Report;
import io.kha.ssh.*;
import io.kha.ssh.Ssh;
import io.kha.step.*;
import io.kha.step.Recipe;
import io.kha.testing.*;
import io.kha.transport.*;
import io.kha.transport.Transport;

/** Keeps a cluster as it is described. */
public final class Service {
    private final Transport transport;

    public Service(Transport transport) {
        this.transport = transport;
    }

    /** By SSH, as a program that is not simulated does. */
    public static Service bySsh() {
        return new Service(Ssh.as("root"));
    }

    public static Cluster cluster() {
        return Cluster.of("prod", c -> c.kubernetes("1.36.2")
                .masters("10.0.0.1", "10.0.0.2", "10.0.0.3")
                .workers(Host.of("w1", "10.0.0.11"))
                .endpoint(Endpoint.vip("10.0.0.80").on("eth0"))
                .network(Cni.flannel("10.244.0.0/16"))
                .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    }

    /** Brings a cluster up, and gives what is wrong with it then. */
    public Report keep(Cluster cluster) {
        try (var kha = Kha.over(transport, o -> o.recipe(Recipe.standard()))) {
            kha.apply(Plan.read(cluster, kha.plan(cluster).toJson())).orThrow();
            if (!kha.plan(cluster).isUpToDate()) {
                throw new IllegalStateException("a second plan has changes");
            }
            return kha.verify(cluster);
        }
    }
}
