package io.kha.testing;

import static io.kha.fixtures.Plans.confirmed;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Diagnostic;
import io.kha.Endpoint;
import io.kha.ErrorCode;
import io.kha.Etcd;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Outcome;
import io.kha.Pool;
import io.kha.Programs;
import io.kha.fixtures.Fleets;
import io.kha.fixtures.Plans;
import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.kubernetes.ApiServers;
import io.kha.internal.simulation.objects.ApiPath;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** One seed: a fleet, a schedule of faults while kha works on it, and one apply more in peace. */
final class Trial {
    /** Pools have seeds of their own, so that all others keep their meaning. */
    static final long FIRST_WITH_POOLS = 47_000_000;

    private static final int ATTEMPTS = 4;
    private static final Secrets SECRETS = new Secrets(Lab.KEYS);
    private static final Map<Kind, Map<String, String>> UNDISTURBED = new ConcurrentHashMap<>();

    /** What there is to do while things go wrong. */
    enum Kind {
        BRING_UP,
        NOTHING,
        ETCD_ARGUMENT,
        CERTIFICATES,
        WORKER_ADDED,
        ROUTER_ID,
        BY_HAND,
        MEMBER_STOPPED,
        UPGRADE,
        MASTER_REPLACED,
        MASTER_INSTALLED_ANEW,
        MASTER_LEAVES,
        IN_A_CLOUD,
        DUAL_STACK,
        POOLS,
        PROXIES_BROUGHT_UP,
        REPLACED_UNDER_PROXIES,
        /** A bring-up whose first {@code kubeadm init} has failed, and whose second ends unseen. No seed has this kind by itself. */
        INIT_FAILED;

        @SuppressWarnings("EnumOrdinal") // a seed picks its kind by position
        static Kind of(long seed) {
            if (seed < 0) {
                return seed % 2 == 0 ? PROXIES_BROUGHT_UP : REPLACED_UNDER_PROXIES;
            }
            if (InACloud.isFor(seed)) {
                return IN_A_CLOUD;
            }
            if (TwoFamilies.areFor(seed)) {
                return DUAL_STACK;
            }
            if (hasPools(seed)) {
                return POOLS;
            }
            return switch ((int) Math.floorMod(seed, 3L)) {
                case 0 -> BRING_UP;
                case 1 -> NOTHING;
                default -> values()[2 + (int) Math.floorMod(Math.floorDiv(seed, 3L), MASTER_LEAVES.ordinal() - 1L)];
            };
        }

        Cluster cluster() {
            return Trial.cluster(c -> {
                switch (this) {
                    case ETCD_ARGUMENT ->
                        c.etcd(Etcd.external().extraArgs(Map.of("quota-backend-bytes", "4294967296")));
                    case WORKER_ADDED -> c.workers("10.0.0.11", "10.0.0.12", "10.0.0.13");
                    case UPGRADE -> c.kubernetes("1.37.0");
                    case IN_A_CLOUD -> InACloud.define(c);
                    case DUAL_STACK -> c.dualStack(TwoFamilies.SECOND);
                    case POOLS ->
                        c.mastersRunPods(true)
                                .pools(
                                        Pool.masters().labels(Map.of("tier", "control")),
                                        Pool.named("gpu")
                                                .hosts("10.0.0.12", "10.0.0.13")
                                                .taints("gpu:NoSchedule")
                                                .kubelet(Map.of("maxPods", 30)));
                    case MASTER_REPLACED, MASTER_LEAVES ->
                        c.masters("10.0.0.2", "10.0.0.3", "10.0.0.13").leaving("10.0.0.1");
                    case PROXIES_BROUGHT_UP -> c.endpoint(Endpoint.nodeProxy());
                    case REPLACED_UNDER_PROXIES ->
                        c.endpoint(Endpoint.nodeProxy())
                                .masters("10.0.0.2", "10.0.0.3", "10.0.0.13")
                                .leaving("10.0.0.1");
                    case ROUTER_ID ->
                        c.endpoint(Endpoint.vip("10.0.0.80").on("eth0").routerId(77));
                    default -> {}
                }
            });
        }
    }

    private final long seed;
    private final Kind kind;
    private final Plant plant;
    private final Lab lab;
    private final Chaos chaos;
    private final Invariants invariants;
    private final List<String> texts = new ArrayList<>();
    private int controllers = 1;
    private boolean takenForDead;

    Trial(long seed) {
        this(seed, Kind.of(seed), Plant.NOTHING);
    }

    Trial(long seed, Kind kind, Plant plant) {
        this.seed = seed;
        this.kind = kind;
        this.plant = plant;
        this.lab = prepared(kind);
        this.invariants = new Invariants(lab.fleet, lab.cluster.masters());
        lab.fleet.parts().flaws(plant.flaws());
        this.chaos = lab.fleet.chaos(seed).controllers(this::second);
    }

    private static Cluster cluster(Consumer<Cluster.Builder> more) {
        return Cluster.of(
                "prod",
                c -> more.accept(c.kubernetes("1.36.2")
                        .pki(p -> p.leafValidity(Duration.ofDays(365)))
                        .masters("10.0.0.1", "10.0.0.2", "10.0.0.3")
                        .workers("10.0.0.11", "10.0.0.12")
                        .endpoint(Endpoint.vip("10.0.0.80").on("eth0"))
                        .network(Cni.bridge("10.244.0.0/16"))
                        .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s")))));
    }

    static boolean hasPools(long seed) {
        return seed >= FIRST_WITH_POOLS && seed < FIRST_WITH_POOLS + 1_000_000;
    }

    private static SimulatedFleet bareHosts() {
        return SimulatedFleet.of(Kind.WORKER_ADDED.cluster());
    }

    private static SimulatedFleet broughtUp(Kind kind) {
        var lab = new Lab(kind.cluster(), bareHosts());
        lab.apply().orThrow();
        lab.fleet.forget();
        return lab.fleet;
    }

    /** A fleet as it is before things go wrong. */
    static Lab prepared(Kind kind) {
        if (kind == Kind.IN_A_CLOUD) {
            return new Lab(kind.cluster(), InACloud.give(SimulatedFleet.of(kind.cluster())));
        }
        if (kind == Kind.BRING_UP || kind == Kind.PROXIES_BROUGHT_UP) {
            return new Lab(kind.cluster(), bareHosts());
        }
        if (kind == Kind.INIT_FAILED) {
            var lab = prepared(Kind.BRING_UP);
            lab.fleet.failAt(point -> point.phase().equals("init/kubeconfig"), Fault.exit(1, "failed"));
            lab.apply();
            lab.fleet.forget();
            return lab;
        }
        if (kind == Kind.DUAL_STACK) {
            return new Lab(kind.cluster());
        }
        var start = kind == Kind.REPLACED_UNDER_PROXIES ? Kind.PROXIES_BROUGHT_UP : Kind.NOTHING;
        var fleet = Fleets.builtOnce(() -> broughtUp(start), start);
        var lab = new Lab(kind.cluster(), fleet);
        switch (kind) {
            case CERTIFICATES -> lab.nearTheEndOfCertificates();
            case BY_HAND -> {
                fleet.host("ip-10-0-0-1").write("/etc/kha/keepalived.conf", "nonsense\n");
                fleet.host("ip-10-0-0-2").delete("/etc/sysctl.d/90-kha.conf");
                fleet.host("ip-10-0-0-3").stop("kha-nginx.service");
                fleet.parts()
                        .runProgram(fleet.host("ip-10-0-0-12"), List.of("kubeadm", "reset", "--force"), new byte[0]);
                var objects = ApiServers.in(fleet).all().getFirst().etcd().objects;
                objects.remove(ApiPath.of(MapsApi.MAPS.get(0)));
                objects.put(ApiPath.of(MapsApi.MAPS.get(1)), Json.object());
            }
            case MASTER_REPLACED, MASTER_INSTALLED_ANEW, REPLACED_UNDER_PROXIES -> lab.wipe("ip-10-0-0-1");
            case MEMBER_STOPPED -> fleet.host("ip-10-0-0-2").stop("kha-etcd.service");
            default -> {}
        }
        fleet.forget();
        return lab;
    }

    /** The state that a kind ends in when nothing goes wrong. */
    static Map<String, String> undisturbed(Kind kind) {
        return UNDISTURBED.computeIfAbsent(kind, each -> {
            var lab = prepared(each);
            lab.apply().orThrow();
            lab.isDone();
            return Collections.unmodifiableMap(State.of(lab.fleet));
        });
    }

    /** What is wrong, in one line; empty when nothing is. */
    String run(Map<String, String> wanted) {
        if (kind == Kind.INIT_FAILED) { // by chance, one seed in thousands loses this answer
            lab.fleet.failAt(
                    point -> point.op() instanceof Op.Exec exec && exec.argv().contains("init"), Fault.lostAfter());
        }
        return judged(wanted);
    }

    private String judged(Map<String, String> wanted) {
        try {
            disturbed();
            chaos.end();
            if (invariants.broken().isEmpty()) {
                inPeace(wanted);
            }
        } catch (RuntimeException | Error e) {
            invariants.broken("unexpected: " + e);
        }
        lab.fleet.log().forEach(e -> texts.add(e.toString()));
        texts.addAll(invariants.processes());
        SECRETS.in(texts).ifPresent(invariants::broken);
        return invariants.broken().isEmpty() ? "" : line(invariants.broken().getFirst());
    }

    /** The same when nothing goes wrong. */
    String calm(Map<String, String> wanted) {
        chaos.end();
        return judged(wanted);
    }

    private String line(String what) {
        return what + " | " + kind + ", " + plant.replay(seed) + " | " + chaos.log();
    }

    List<String> trace() {
        var all = new ArrayList<>(chaos.log());
        lab.fleet.log().forEach(e -> all.add(e.toString()));
        return all;
    }

    private Kha kha() {
        var transport = plant.transport(lab.fleet);
        return lab.kha(transport, controllers++, options -> plant.options(options, transport));
    }

    /** Controllers come and go until one says that it has applied all, or enough have tried. */
    private void disturbed() {
        for (int i = 0; i < ATTEMPTS; i++) {
            if (attempt() instanceof Outcome.Applied) {
                appliedIsTrue();
                return;
            }
        }
    }

    private void appliedIsTrue() {
        chaos.end();
        try (var kha = kha()) {
            var plan = kha.plan(lab.cluster);
            // A leaving host that did not answer counted as dead, and is reset now.
            if (!plan.isEmpty()
                    && plan.steps().stream().noneMatch(step -> step.id().equals("leaving/reset") && takenForDead)) {
                invariants.broken("applied: it said so, and there is more to do: " + plan.steps());
            }
        }
    }

    private Outcome attempt() {
        try (var kha = kha()) {
            var plan = kha.plan(lab.cluster);
            texts.add(plan.diff());
            takenForDead = plan.diff().contains("neither drained nor reset");
            if (controllers == 2) {
                texts.add(plan.toJson());
            }
            var outcome = kha.apply(confirmed(plan), e -> texts.add(e.toString()));
            if (outcome instanceof Outcome.Failed f) {
                texts.add(f.toString());
                texts.add(f.failure().message());
            }
            return outcome;
        } catch (KhaException e) {
            texts.add(String.valueOf(e.getMessage()));
        } catch (Killed e) {
            texts.add(e.toString());
        }
        return new Outcome.Cancelled(
                ErrorCode.CANCELLED,
                0,
                Plans.of(lab.cluster, List.of(), List.of(), 0, List.of()),
                List.of(),
                List.of());
    }

    /** Another controller puts out the one that is at work, or finds that it cannot, and applies by itself. */
    private void second() {
        invariants.another();
        try (var kha = kha()) {
            kha.takeOver(lab.cluster);
            kha.apply(confirmed(kha.plan(lab.cluster)), e -> texts.add(e.toString()));
        } catch (KhaException e) {
            texts.add(String.valueOf(e.getMessage()));
        }
    }

    private void inPeace(Map<String, String> wanted) {
        try (var kha = kha()) {
            var plan = kha.plan(lab.cluster);
            var errors = plan.problems().stream().filter(Diagnostic::isError).toList();
            if (!errors.isEmpty()) {
                invariants.broken("converges: the next plan has problems: " + errors);
                return;
            }
            texts.addAll(List.of(plan.diff(), plan.toJson()));
            var outcome = kha.apply(confirmed(plan), e -> texts.add(e.toString()));
            texts.add(outcome.toString());
            if (!(outcome instanceof Outcome.Applied)) {
                invariants.broken("converges: " + (outcome instanceof Outcome.Failed f ? f.failure() : outcome));
                return;
            }
        }
        try (var kha = kha()) {
            var again = kha.plan(lab.cluster);
            if (!again.isEmpty() || !again.problems().isEmpty()) {
                invariants.broken(
                        "converges: the plan after the next is not empty: " + again.steps() + again.problems());
            }
            var report = kha.verify(lab.cluster);
            texts.addAll(List.of(again.diff(), again.toJson(), report.toString()));
            if (!report.findings().isEmpty()) {
                invariants.broken("converges: " + report.findings());
            }
        }
        var found = State.of(lab.fleet);
        if (kind == Kind.MASTER_LEAVES) { // whom the new member entered with depends on whether the leaving one was
            // alive then
            List.of("ip-10-0-0-13 /etc/kha/etcd.env", "ip-10-0-0-13 /var/lib/etcd/member/snap/db")
                    .forEach(file -> found.replace(file, wanted.get(file)));
        }
        var difference = State.difference(wanted, found);
        if (!difference.isEmpty()) {
            invariants.broken("state: " + difference);
        }
    }
}
