package released;

import io.kha.Addons;
import io.kha.Backup;
import io.kha.Cancellation;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Definition;
import io.kha.DefinitionReader;
import io.kha.Endpoint;
import io.kha.ErrorCode;
import io.kha.Etcd;
import io.kha.Event;
import io.kha.Health;
import io.kha.Host;
import io.kha.JsonDocument;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Loss;
import io.kha.Manifests;
import io.kha.Messages;
import io.kha.Outcome;
import io.kha.Rotation;
import io.kha.Secret;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.testing.Fault;
import io.kha.testing.Program;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.ForwardingConnection;
import io.kha.transport.ForwardingTransport;
import io.kha.transport.Op;
import io.kha.transport.Read;
import io.kha.transport.Reply;
import io.kha.transport.Transport;
import io.kha.transport.Watch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A program for bd489b69. This file does not change any more: it has to compile and to run as it is. With that release, it has written the
 * files in {@code src/test/resources/released/bd489b69}.
 */
final class Supervisor {
    static final Secret SECRET = Secret.of("A".repeat(43) + "=");
    static final String MAPS = "/api/v1/namespaces/default/configmaps";

    static final Cluster PROD = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.6")
                    .masters(Host.of("m1", "10.0.0.1"))
                    .workers(Host.of("w1", "10.0.0.11"))
                    .etcd(Etcd.stacked())
                    .endpoint(Endpoint.nodeProxy())
                    .network(Cni.flannel("10.244.0.0/16"))
                    .downloads(d -> d)
                    .addons(Addons.of(
                            Manifests.of("site", "{apiVersion: v1, kind: ConfigMap, metadata: {name: site}}\n")))
                    .maintenance(m -> m.acceptPdbs(List.of("shop/primary"))));

    static final Cluster UPGRADED = PROD.with(c -> c.kubernetes("1.36.2"));

    /** Its certificates are due after half a year. */
    static final Cluster EAGER = PROD.with(c -> c.pki(p -> p.renewBefore(Duration.ofDays(180))));

    static final Cluster SHOP = PROD.with(c -> c.addons(Addons.of(Chart.of("shop", "oci://10.0.0.5:5000/shop", "1.0.0")
            .plainHttp(true)
            .values("users: [{name: ada, key: ''}]")
            .secretValue("users[0].key", SECRET))));

    private Supervisor() {}

    /** Takes the folder for the files. */
    public static void main(String[] arguments) throws IOException {
        var folder = Path.of(arguments[0]);
        var prod = readConfined(Files.writeString(folder.resolve("prod.yaml"), Definition.toYaml(PROD)));
        Files.writeString(folder.resolve("shop.json"), Definition.toJson(SHOP, where -> Map.of("secret", "key")));
        runsItsOwnStep();

        var fleet = SimulatedFleet.keptIn(folder.resolve("hosts"), prod);
        try (var kha = Kha.over(fleet, o -> o.executor(Runnable::run).author("nightly"))) {
            kha.apply(kha.plan(prod).orThrow(), event -> {}, Cancellation.after(Duration.ofHours(1)))
                    .orThrow();
            fleet.ask(prod, "POST", MAPS, "application/json", "{\"metadata\": {\"name\": \"kept\"}}");
            var backup = Backup.at(folder.resolve("prod.backup")).encrypted(SECRET);
            kha.backup(prod, backup);
            require(kha.renew(prod).isEmpty(), "nothing is due");
            require(kha.verify(prod).health().orElseThrow().state() == Health.State.HEALTHY, "it is healthy");
            require(kha.history(prod).get(0).khaBuild().length() > 0, "the history names the build");
            fleet.advance(Duration.ofDays(200));

            var reset = kha.resetHosts(prod, "w1");
            require(reset.destroysBeyond(Loss.EMPTY_DIR).size() > 0, "a reset needs the cluster's name");
            write(folder, "reset", reset);
            write(folder, "upgrade", kha.plan(UPGRADED));
            write(folder, "restore", kha.restore(prod, backup));
            write(folder, "rotate", kha.rotate(prod, Rotation.TRUST_BOTH, Rotation.Key.CLUSTER_CA));
            write(folder, "renew", kha.renew(EAGER));

            fleet.host("w1").delete("/etc/sysctl.d/90-kha.conf");
            var repair = kha.plan(prod);
            require(repair.postponed().isEmpty() && !repair.isForAnotherDefinition(), repair.diff());
            write(folder, "repair", repair);
            write(folder, "report", kha.verify(prod));
            var status = kha.status(prod);
            require(status.unfinished().isEmpty(), status.toJson());
            write(folder, "status", status);

            fleet.failAt(at -> at.host().equals("w1") && at.op() != null, Fault.exit(1, "no room"));
            var outcome = kha.apply(repair);
            require(
                    outcome instanceof Outcome.Failed failed && failed.code().equals(ErrorCode.OPERATION_FAILED),
                    outcome.toJson());
            require(Messages.of(outcome).contains("no room"), Messages.of(outcome));
            write(folder, "outcome", outcome);
        }
    }

    private static Cluster readConfined(Path file) throws IOException {
        var reader = DefinitionReader.confined().text("prod.yaml", Files.readString(file));
        var refusal = reader.networks("10.0.7.0/24").validate().get(0);
        require(refusal.code().equals(ErrorCode.NOT_ALLOWED) && refusal.line().isPresent(), refusal.toJson());
        try {
            require(reader.read() == null, "no address was allowed");
        } catch (KhaException e) {
            require(e.code().id().equals("not-allowed") && !e.retryable(), Messages.of(e));
        }
        return reader.networks("10.0.0.0/24").read();
    }

    private static void runsItsOwnStep() {
        var fleet = SimulatedFleet.of(PROD);
        fleet.program("find-rack", (host, argv, input) -> {
            host.write(argv.get(1), "rack 7\n");
            return Program.ok("");
        });
        var counted = new Counted(fleet);
        var calls = new CopyOnWriteArrayList<String>();
        var recipe = Recipe.standard().after("nodes/ready", Placement.on(Cluster::workers, new RackIsSaved()));
        try (var kha = Kha.over(
                counted,
                o -> o.executor(Runnable::run).recipe(recipe).listener(told -> {
                    if (told.event() instanceof Event.CallEnded ended) {
                        calls.add(ended.call());
                    }
                }))) {
            kha.apply(kha.plan(PROD)).orThrow();
        }
        require(fleet.host("w1").text(RackIsSaved.FILE).equals("rack 7\n"), "the step has run");
        require(calls.equals(List.of("plan", "apply")), calls.toString());
        require(counted.batches.get() > 0, "the transport was used");
    }

    private record RackIsSaved() implements Step {
        static final String FILE = "/etc/rack";

        @Override
        public String id() {
            return "site/rack";
        }

        @Override
        public String title() {
            return "the rack's name is saved";
        }

        @Override
        public List<Read<?>> reads(Scope scope) {
            return List.of(Read.text(FILE));
        }

        @Override
        public Decision decide(Seen seen, Fleet fleet) {
            return seen.text(FILE).isEmpty()
                    ? Decision.change("it is unknown", Op.Exec.of(Duration.ofSeconds(10), "find-rack", FILE))
                    : Decision.satisfied();
        }
    }

    private static final class Counted extends ForwardingTransport {
        final AtomicInteger batches = new AtomicInteger();

        Counted(Transport transport) {
            super(transport);
        }

        @Override
        protected Connection wrap(Host host, Connection connection) {
            return new ForwardingConnection(connection) {
                @Override
                public Reply execute(Batch batch, Watch watch) throws InterruptedException {
                    batches.incrementAndGet();
                    return super.execute(batch, watch);
                }
            };
        }
    }

    private static void write(Path folder, String name, JsonDocument document) throws IOException {
        Files.writeString(folder.resolve(name + ".json"), document.toJson());
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalStateException(otherwise);
        }
    }
}
