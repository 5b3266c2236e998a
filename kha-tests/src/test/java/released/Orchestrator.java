package released;

import io.kha.Cancellation;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Event;
import io.kha.Finding;
import io.kha.Host;
import io.kha.Hosts;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Kubeadm;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Programs;
import io.kha.k8s.KubernetesApi;
import io.kha.ssh.Ssh;
import io.kha.step.Check;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Recipe;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.Content;
import io.kha.transport.Lease;
import io.kha.transport.Op;
import io.kha.transport.Read;
import io.kha.transport.Reply;
import io.kha.transport.Transport;
import io.kha.transport.TransportException;
import io.kha.transport.Tunnel;
import io.kha.transport.Watch;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A program as somebody wrote it for the first released kha: with a step, a check and a transport of its own. This file does not change
 * any more: it has to compile and to run as it is.
 */
final class Orchestrator {
    private final List<String> told = new ArrayList<>();

    static Cluster cluster() {
        return Cluster.of(
                "shop",
                c -> c.kubernetes("1.36.2")
                        .masters(Host.of("m1", "10.1.0.11"), Host.of("m2", "10.1.0.12"), Host.of("m3", "10.1.0.13"))
                        .workers(Hosts.range("10.1.0.21", 2))
                        .etcd(Etcd.external(e -> e.extraArgs(Map.of("quota-backend-bytes", "4294967296"))))
                        .endpoint(Endpoint.vip(
                                "10.1.0.10/24",
                                v -> v.on("eth0").port(8443).keepalived().nginx()))
                        .network(Cni.bridge("10.244.0.0/16"))
                        .kubeadm(Kubeadm.of(k -> k.kubelet(Map.of("maxPods", 200))))
                        .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    }

    static Ssh ssh(Path key) {
        return Ssh.as("ops", s -> s.key(key).sudo().connectTimeout(Duration.ofSeconds(5)))
                .jump(Host.of("bastion", "203.0.113.5"), Ssh.as("ops").key(key));
    }

    /** The message of the day on every host. */
    private static final class Motd implements Step {
        private static final String PATH = "/etc/motd";

        @Override
        public String id() {
            return "shop/motd";
        }

        @Override
        public String title() {
            return "the message of the day is ours";
        }

        @Override
        public List<Read<?>> reads(Scope scope) {
            return List.of(Read.text(PATH));
        }

        @Override
        public Decision decide(Seen seen, Fleet fleet) {
            var text = "host " + seen.host().name() + " of " + fleet.cluster().name() + "\n";
            return seen.text(PATH).equals(text)
                    ? Decision.satisfied()
                    : Decision.change("other words", new Op.WriteFile(PATH, "0644", "root:root", Content.of(text)));
        }
    }

    /** Finds hosts without it. */
    private static final class MotdCheck implements Check {
        @Override
        public String id() {
            return "shop/motd";
        }

        @Override
        public Collection<Host> hosts(Cluster cluster) {
            return cluster.hosts();
        }

        @Override
        public List<Read<?>> reads(Scope scope) {
            return List.of(Read.text(Motd.PATH));
        }

        @Override
        public List<Finding> findings(Fleet fleet) {
            return fleet.cluster().hosts().stream()
                    .filter(h ->
                            fleet.answers(h) && fleet.seen(h).text(Motd.PATH).isEmpty())
                    .map(h -> new Finding(
                            Finding.Severity.ERROR, id(), h.name(), "no message of the day", "apply a plan"))
                    .toList();
        }
    }

    /** Counts what goes to hosts. */
    private record Counting(Transport transport, AtomicInteger batches) implements Transport {
        @Override
        public Connection connect(Host host) throws TransportException, InterruptedException {
            var connection = transport.connect(host);
            return new Connection() {
                @Override
                public Reply execute(Batch batch, Watch watch) throws TransportException, InterruptedException {
                    batches.incrementAndGet();
                    return connection.execute(batch, watch);
                }

                @Override
                public Lease lease(String holder, boolean breaking) throws TransportException, InterruptedException {
                    return connection.lease(holder, breaking);
                }

                @Override
                public Lease leaseAgain(String holder) throws TransportException, InterruptedException {
                    return connection.leaseAgain(holder);
                }

                @Override
                public Tunnel tunnel(String address, int port) throws TransportException, InterruptedException {
                    return connection.tunnel(address, port);
                }

                @Override
                public void close() {
                    connection.close();
                }
            };
        }

        @Override
        public Optional<Connection> cluster() {
            return transport.cluster();
        }

        @Override
        public Clock clock() {
            return transport.clock();
        }

        @Override
        public void close() {
            transport.close();
        }
    }

    /** Makes the cluster, and says what happened. */
    List<String> run(Transport hosts) {
        var batches = new AtomicInteger();
        var recipe = Recipe.standard(new KubernetesApi()).before("kubeadm/init", new Motd(), Cluster::hosts);
        try (var kha = Kha.over(
                new Counting(hosts, batches),
                o -> o.recipe(recipe).check(new MotdCheck()).parallelism(4))) {
            var cluster = cluster();
            var plan = Plan.read(cluster, kha.plan(cluster).toJson());
            for (var problem : plan.problems()) {
                told.add(problem.severity() + " " + problem.where());
            }
            Outcome outcome = kha.apply(plan, this::hear, Cancellation.create());
            if (outcome instanceof Outcome.Failed failed) {
                throw new KhaException(failed.failure() + "; left: "
                        + failed.remaining().steps().size());
            }
            told.add(outcome.getClass().getSimpleName());
            told.add("healthy: " + kha.verify(cluster).healthy());
            told.add("left to do: " + kha.plan(cluster).steps().size());
            told.add("kubeconfig: " + (kha.access(cluster).kubeconfig().reveal().length > 0));
        }
        told.add("counted: " + (batches.get() > 0));
        return told;
    }

    private void hear(Event event) {
        if (event instanceof Event.Proven proven && proven.step().equals("shop/motd")) {
            told.add("proven on " + proven.host());
        }
    }
}
