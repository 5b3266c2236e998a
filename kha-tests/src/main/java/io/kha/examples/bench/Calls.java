package io.kha.examples.bench;

import io.kha.Addon;
import io.kha.Addons;
import io.kha.Backup;
import io.kha.Binaries;
import io.kha.Chart;
import io.kha.CloudProvider;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.ContainerRuntime;
import io.kha.Definition;
import io.kha.DualStack;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Fix;
import io.kha.Hardening;
import io.kha.Host;
import io.kha.Hosts;
import io.kha.Kha;
import io.kha.Plan;
import io.kha.Pool;
import io.kha.Programs;
import io.kha.Rotation;
import io.kha.ServiceProxy;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The table of {@link CallsBench}. A row is named after its method or command; words after a comma tell rows of one name apart. A row fails
 * unless its call succeeds. Rows that leave the cluster in another state come last.
 */
final class Calls {
    interface Work {
        void on(Workload in) throws IOException;
    }

    interface Result {
        Object of(Workload in) throws IOException;
    }

    /** @param onHosts whether it needs simulated hosts; if not, it can afford a larger input */
    record Call(String name, boolean onHosts, Work work) {}

    private final List<Call> all = new ArrayList<>();

    private Calls() {}

    static List<Call> all() {
        var calls = new Calls();
        calls.settings();
        calls.hostChanges();
        calls.definition();
        calls.withoutHosts();
        calls.reading();
        calls.changing();
        return List.copyOf(calls.all);
    }

    private void settings() {
        builder("build", (_, _) -> {});
        builder("kubernetes", (c, _) -> c.kubernetes("1.36.3"));
        builder("mastersRunPods", (c, _) -> c.mastersRunPods(true));
        builder("maintenance", (c, _) -> c.maintenance(it -> it.holdWorkers(true)));
        builder("etcd", (c, _) -> c.etcd(Etcd.stacked()));
        builder("endpoint", (c, _) -> c.endpoint(Endpoint.nodeProxy()));
        builder("network", (c, _) -> c.network(Cni.bridge("100.64.0.0/10")));
        builder("serviceSubnet", (c, _) -> c.serviceSubnet("172.20.0.0/16"));
        builder("serviceProxy", (c, _) -> c.serviceProxy(ServiceProxy.kubeProxy()));
        builder("hardening", (c, _) -> c.hardening(Hardening.cis()));
        builder("dnsDomain", (c, _) -> c.dnsDomain("bench.local"));
        builder("dns", (c, _) -> c.dns(it -> it.replicas(3)));
        builder("runtime", (c, _) -> c.runtime(ContainerRuntime.containerd()));
        builder("programs", (c, _) -> c.programs(Programs.present()));
        builder("downloads", (c, _) -> c.programs(Programs.apt()).downloads(it -> it.mirror("https://example.org")));
        builder("downloadEnvironment", (c, _) -> c.downloadEnvironment(Map.of("NO_PROXY", "example.org")));
        builder("images", (c, _) -> c.images(it -> it.repository("registry.example.org/k8s")));
        builder("kubeadm", (c, _) -> c.kubeadm(it -> it.certSans("api.example.org")));
        builder("pki", (c, _) -> c.pki(it -> it.kubeletServingCertificates(true)));
        builder("system", (c, _) -> c.system(it -> it.packages("jq")));
        builder("ssh", (c, _) -> c.ssh(it -> it.user("ops")));
        builder(
                "addons",
                (c, in) -> c.addons(it -> it.without(it.all().stream()
                        .skip(in.half.size() / 5)
                        .map(Addon::name)
                        .toList())));
        builder(
                "chartVersion",
                (c, _) -> c.addons(it -> it.add(Chart.of("shop", "oci://example.org/shop", "1.0.0")))
                        .chartVersion("shop", "1.1.0"));
        local("Builder.binaries", in -> {
            var units = in.asUnits(Binaries.units());
            return units.with(c -> c.binaries(Binaries.units().ecdsa()));
        });
        builder("cloudProvider", (c, in) -> {
            var cloud = CloudProvider.external();
            for (var host : in.cluster.hosts()) {
                cloud = cloud.providerId(host.name(), "example://" + host.name());
            }
            c.cloudProvider(in.prepared(cloud));
        });
        builder("dualStack", (c, in) -> {
            var dual = DualStack.of("fd00:10::/48", "fd00:20::/112");
            int number = 0;
            for (var host : in.cluster.hosts()) {
                dual = dual.address(host.name(), "fd00:30::" + Integer.toHexString(++number));
            }
            c.dualStack(in.prepared(dual));
        });
    }

    private void hostChanges() {
        builder("masters", (c, _) -> c.masters(Hosts.range("10.0.0.1", 5)));
        builder("addMasters", (c, _) -> c.addMasters("10.0.0.4", "10.0.0.5"));
        builder("workers", (c, in) -> c.workers(in.spare).pools());
        builder("addWorkers", (c, in) -> c.addWorkers(in.spare));
        builder("pools", (c, in) -> c.pools(Pool.named("half").hosts(in.names())));
        builder(
                "addToPool",
                (c, in) -> c.addToPool(in.cluster.pools().getFirst().name(), in.spare.toArray(Host[]::new)));
        builder("retire", (c, in) -> c.retire(in.names()));
        builder("leaving", (c, in) -> c.leaving(in.names()));
        builder("replace", (c, in) -> c.replace(in.half.getFirst().name(), in.spare.getFirst()));
        builder("outForRepair", (c, in) -> c.outForRepair(in.names()));
        builder("takeOutForRepair", (c, in) -> c.takeOutForRepair(in.names()));
        builder("bringBack", (c, in) -> in.prepared(c.outForRepair(in.names())).bringBack(in.names()));
        builder("forget", (c, in) -> in.prepared(c.retire(in.names())).forget(in.names()));
    }

    private void definition() {
        local("Definition.read", in -> Definition.read(in.file));
        local("Definition.parse", in -> {
            var text = Definition.toYaml(in.cluster.with(c -> c.addons(Addons.none()))); // a text names no files
            return Definition.parse(in.prepared(text));
        });
        local("Definition.toYaml", in -> Definition.toYaml(in.cluster));
        local("Definition.toJson", in -> Definition.toJson(in.cluster));
        local("Definition.schema", _ -> Definition.schema());
        local("Definition.partialSchema", _ -> Definition.partialSchema());
        local("Definition.edit", in -> Definition.edit(in.file, in.prepared(retired(in))));
        local("Definition.edit, a fix", in -> {
            var move = Fix.Action.of(Fix.Action.EDIT, "move-hosts", List.of(in.names()), Map.of("path", "leaving"));
            return Definition.edit(in.file, Fix.of("retire them", List.of(move)));
        });
        local("Definition.write", in -> {
            var copy = Files.copy(in.file, in.fresh("copy.yaml"));
            var grown = Definition.read(copy).with(c -> c.addWorkers(in.spare));
            return Definition.write(copy, in.prepared(grown));
        });
        offline("Definition.create", in -> Definition.create(in.fresh("new.yaml"), Files.readString(in.file)));
    }

    private static Cluster retired(Workload in) {
        return Definition.read(in.file).with(c -> c.retire(in.names()));
    }

    private void withoutHosts() {
        local("Kha.version", _ -> Kha.version());
        offline(
                "Kha.over",
                in -> Kha.over(in.prepared(SimulatedFleet.of(List.of()))).close());
        offline("kha init", in -> in.offline("init --file", in.fresh("new.yaml"), "--inventory", in.inventory()));
        offline("kha validate", in -> in.offline("validate --print --file", in.file));
        // Without --simulated-in, this command would use real SSH, past the given transport.
        offline("kha host-keys", in -> in.offline("host-keys --file", in.file, "--simulated-in", in.fresh("hosts")));
        offline("kha bundle", in -> in.offline("bundle --check", in.bundle())); // writing one would download
        offline("kha schema", in -> in.offline("schema"));
        offline("kha completion", in -> in.offline("completion"));
    }

    private void reading() {
        kha(
                "plan, bare hosts",
                in -> onBareHosts(in, kha -> kha.plan(in.cluster).orThrow()));
        kha("plan", in -> requireNothingToDo(in.kha().plan(in.cluster)));
        kha("plan, an upgrade", in -> in.kha().plan(upgraded(in)).orThrow());
        kha("stages", in -> in.kha().stages(upgraded(in)));
        kha("planStage", in -> requireNothingToDo(in.kha().planStage(in.cluster)));
        kha("planRenewal", in -> in.kha().planRenewal(in.cluster).orThrow());
        kha(
                "planRotation",
                in -> in.kha()
                        .planRotation(in.cluster, Rotation.TRUST_BOTH, Rotation.Key.CLUSTER_CA)
                        .orThrow());
        kha(
                "planHostReset",
                in -> in.kha().planHostReset(in.cluster, in.names()).orThrow());
        kha("planReset", in -> in.kha().planReset(in.cluster).orThrow());
        kha(
                "planRestore",
                in -> in.kha().planRestore(in.cluster, Backup.at(in.backup())).orThrow());
        kha("recipe", in -> in.kha().recipe());
        kha("toString", in -> in.kha().toString());
        kha("checkHosts", in -> in.kha().checkHosts(in.cluster).orThrow());
        kha("status", in -> in.kha().status(in.cluster));
        kha("verify", in -> in.kha().verify(in.cluster).orThrow());
        kha("verifyDeeply", in -> in.kha().verifyDeeply(in.cluster).orThrow());
        kha("history", in -> in.kha().history(in.cluster));
        kha("history, of a backup", in -> Kha.history(Backup.at(in.backup())));
        kha("diagnose", in -> in.kha().diagnose(in.cluster, in.fresh("ticket.zip")));
        kha("access", in -> in.kha().access(in.cluster));
        kha("joinCommand", in -> in.kha().joinCommand(in.cluster, Duration.ofHours(1)));
        kha("certificates", in -> in.kha().certificates(in.cluster));
        kha("requests", in -> {
            var signed = in.signedOutside();
            return onBareHosts(in, kha -> kha.requests(signed));
        });
        kha("backup", in -> in.kha().backup(in.cluster, Backup.at(in.fresh("backup"))));
        onHosts("Kha.rehearse", in -> {
            var rehearsal = in.kha().rehearse(in.cluster, Backup.at(in.backup()));
            if (!rehearsal.passed()) {
                throw new IllegalStateException(rehearsal.toString());
            }
        });
        kha("adopt", in -> in.kha().adopt(in.cluster.masters().getFirst()));
        kha("adoptEdits", in -> in.kha().adoptEdits(in.cluster));
        kha("drill", in -> in.kha().drill(in.cluster));
        onHosts("Kha.takeOver", in -> in.kha().takeOver(in.cluster));
        onHosts("Kha.close", in -> {
            var kha = Kha.over(in.fleet());
            kha.verify(in.cluster).orThrow();
            in.prepared(kha).close();
        });
        List.of("check", "plan", "status", "verify", "metrics", "history", "take-over --yes", "renew --yes")
                .forEach(this::command);
        onHosts("kha kubeconfig", in -> in.onHosts("kubeconfig", in.fresh("admin.conf")));
        onHosts("kha diagnose", in -> in.onHosts("diagnose", in.fresh("ticket.zip")));
        onHosts("kha backup", in -> in.onHosts("backup", in.fresh("backup")));
        onHosts("kha rehearse", in -> in.onHosts("rehearse", in.backup()));
        onHosts("kha adopt", in -> in.run(in.fleet(), "adopt 10.0.0.1 --file", in.fresh("adopted.yaml")));
        onHosts("kha simulate", in -> {
            var hosts = in.cluster.workers().stream().map(Host::address).collect(Collectors.joining(","));
            in.offline("simulate --kubeadm " + hosts + " --file", in.file, "--simulated-in", in.fresh("hosts"));
        });
    }

    private void changing() {
        kha(
                "apply",
                in -> onBareHosts(
                        in, kha -> kha.apply(in.prepared(kha.plan(in.cluster))).orThrow()));
        kha("start", in -> {
            var plan = in.kha().plan(in.changed());
            return in.kha().start(in.prepared(plan)).await().orThrow();
        });
        onHosts("kha apply", in -> {
            in.changed();
            in.onHosts("apply --yes");
        });
        kha("run", in -> in.kha().run(in.prepared(in.kha().drill(in.cluster))).orThrow());
        command("drill --yes");
        onHosts("kha restore", in -> in.onHosts("restore --confirm bench", in.backup()));
        kha("copy", in -> in.kha().copy(in.cluster, in.snapshot(), Backup.at(in.fresh("copy"))));
        kha("snapshots", in -> in.kha().snapshots(in.cluster));
        command("snapshots");
        kha("planUndoRestore", in -> {
            in.snapshot();
            return in.kha().planUndoRestore(in.cluster).orThrow();
        });
        command("rotate trust-both cluster-ca --yes");
        onHosts("kha reset", in -> {
            in.onHosts("reset --cluster --confirm bench");
            in.close();
        });
    }

    private static Cluster upgraded(Workload in) {
        return in.prepared(in.cluster.with(c -> c.kubernetes("1.36.3")));
    }

    private static Object onBareHosts(Workload in, Function<Kha, Object> call) {
        try (var kha = Kha.over(in.prepared(new Uncounted(SimulatedFleet.of(in.cluster))))) {
            return call.apply(kha);
        }
    }

    private static Plan requireNothingToDo(Plan plan) {
        if (!plan.isUpToDate()) {
            throw new IllegalStateException("the apply has left something to do: " + plan.summary());
        }
        return plan;
    }

    /** The cost includes the build, which normalises and checks what the call has set. */
    private void builder(String method, BiConsumer<Cluster.Builder, Workload> change) {
        local("Builder." + method, in -> in.cluster.with(c -> change.accept(c, in)));
    }

    private void local(String name, Result call) {
        offline(name, call::of);
    }

    private void offline(String name, Work work) {
        all.add(new Call(name, false, work));
    }

    private void kha(String method, Result call) {
        onHosts("Kha." + method, call::of);
    }

    private void command(String line) {
        onHosts("kha " + line.split(" ", -1)[0], in -> in.onHosts(line));
    }

    private void onHosts(String name, Work work) {
        all.add(new Call(name, true, work));
    }
}
