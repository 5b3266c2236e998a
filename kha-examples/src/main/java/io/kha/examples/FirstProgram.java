package io.kha.examples;

import io.kha.Cluster;
import io.kha.ClusterStatus;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Hosts;
import io.kha.JoinCommand;
import io.kha.Kha;
import io.kha.Leader;
import io.kha.Metrics;
import io.kha.Plan;
import io.kha.Programs;
import io.kha.Progress;
import io.kha.ssh.Ssh;
import io.kha.step.Recipe;
import io.kha.step.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A program for real hosts, on the lab's addresses, and snippets for a running cluster. */
public final class FirstProgram {
    private FirstProgram() {}

    public static void main(String[] args) {
        var lab = Lab.ofThisProcess();
        run(cluster(lab), lab.ssh());
    }

    /** On the lab's hosts, which have no Internet, and with the lab's version. */
    public static Cluster cluster(Lab lab) {
        return lab.offline(cluster(Path.of(lab.get("LAB_APT_KEY")), Path.of(lab.get("LAB_PROGRAMS")))
                .with(c -> c.kubernetes(lab.get("LAB_VERSION"))));
    }

    static Cluster fresh() {
        // spotless:off
        // tag::fresh[]
        var cluster = Cluster.of("prod", c -> c
                .kubernetes("1.37.4")
                .masters("192.168.60.71", "192.168.60.72", "192.168.60.73")
                .workers(Hosts.range("192.168.60.81", 1))
                .etcd(Etcd.external())
                .endpoint(Endpoint.vip("192.168.60.80"))
                .network(Cni.flannel("10.244.0.0/16")));
        // end::fresh[]
        // spotless:on
        return cluster;
    }

    public static Cluster cluster(Path key, Path etcd) {
        // spotless:off
        var cluster = Cluster.of("prod", c -> c
                .kubernetes("1.37.4")
                .programs(Programs.apt(a -> a.key(key)))
                .masters("192.168.60.71", "192.168.60.72", "192.168.60.73")
                .workers(Hosts.range("192.168.60.81", 1))
                .etcd(Etcd.external().programs(etcd)) // members: the masters, unless named
                .endpoint(Endpoint.vip("192.168.60.80").port(8443).keepalived().nginx())
                .network(Cni.flannel("10.244.0.0/16")));
        // spotless:on
        return cluster;
    }

    private static void run(Cluster cluster, Ssh ssh) {
        // tag::run[]
        try (var kha = Kha.over(ssh)) {
            var plan = kha.plan(cluster);
            System.out.print(plan.diff());
            kha.apply(plan, Progress.console()).orThrow();
            System.out.println(kha.verify(cluster).orThrow());
        }
        // end::run[]
    }

    static void saved(Kha kha, Cluster cluster, Path file) throws IOException {
        // tag::saved[]
        Files.writeString(file, kha.plan(cluster).toJson());
        // reviewed, and then, in another process maybe:
        kha.apply(Plan.read(cluster, Files.readString(file))).orThrow();
        // end::saved[]
    }

    static ClusterStatus status(Kha kha, Cluster cluster) {
        var status = kha.status(cluster);
        System.out.println(status);
        status.leader(Leader.VIP).host().ifPresent(host -> System.out.println(host + " holds the VIP"));
        status.hosts().stream().filter(host -> !host.ready().orElse(false)).forEach(System.out::println);
        return status;
    }

    static void metrics(Kha kha, Cluster cluster, Path file) throws IOException {
        var metrics = Metrics.of(kha.status(cluster)).with(kha.verify(cluster));
        metrics.with(kha.plan(cluster)).write(file);
    }

    static Ssh behindBastion() {
        // spotless:off
        // tag::jump[]
        var ssh = Ssh.as("root").key("~/.ssh/id_ed25519")
                .jump(Host.of("bastion", "203.0.113.5"), Ssh.as("ops").key("~/.ssh/id_ed25519"));
        // end::jump[]
        // spotless:on
        return ssh;
    }

    static Cluster grown(Cluster cluster) {
        var grown = cluster.with(c -> c.addWorkers("192.168.60.82"));
        return grown;
    }

    static JoinCommand joining(Kha kha, Cluster cluster) {
        // tag::join[]
        var command = kha.joinCommand(cluster, Duration.ofHours(2));
        System.out.println(command.text().revealText());
        // end::join[]
        return command;
    }

    static Kha own(Ssh ssh, Step step) {
        // spotless:off
        // tag::recipe[]
        var recipe = Recipe.standard().before("kubeadm/init", step, Cluster::masters);
        var kha = Kha.over(ssh, o -> o.recipe(recipe));
        // end::recipe[]
        // spotless:on
        return kha;
    }
}
