package io.kha.internal.simulation.transport;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.model.AwaitedPods;
import io.kha.internal.model.PodWatch;
import io.kha.internal.objects.Unmet;
import io.kha.internal.recipe.workloads.OwnConditions;
import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.faults.Faults;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.Trust;
import io.kha.internal.simulation.kubernetes.ApiServer;
import io.kha.internal.simulation.kubernetes.ApiServers;
import io.kha.internal.simulation.kubernetes.ApiVerbs;
import io.kha.internal.simulation.kubernetes.ClientAnswers;
import io.kha.internal.simulation.kubernetes.Controllers;
import io.kha.internal.simulation.kubernetes.Kubelet;
import io.kha.internal.simulation.kubernetes.NodeProxies;
import io.kha.internal.simulation.objects.ApiDefaults;
import io.kha.step.Fleet;
import io.kha.testing.Fault;
import io.kha.testing.Point;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Batch;
import io.kha.transport.Lease;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import io.kha.transport.Read;
import io.kha.transport.TransportException;
import io.kha.transport.TransportException.Kind;
import io.kha.transport.Tunnel;
import io.kha.transport.Watch;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The Kubernetes API of the cluster that has come about on a fleet; unreachable while there is none, or none of its masters answers. */
public final class SimulatedApi extends BatchingConnection {
    private static final String NAME = Fleet.API.name();
    private static final Pattern KUBELET = Pattern.compile("/api/v1/nodes/([^/]+)/proxy/(healthz|configz)");
    private final List<SimulatedHost> masters;
    private String writer = "";
    private boolean closed;

    /** @param masters those of the cluster that is meant; none for any cluster */
    public SimulatedApi(SimulatedFleet fleet, List<SimulatedHost> masters) {
        super(fleet);
        this.masters = masters;
    }

    @Override
    void begin() {
        server();
        shared.traffic.begin(NAME);
    }

    @Override
    OpResult step(Batch batch, int i, Watch watch) throws InterruptedException {
        var op = batch.ops().get(i);
        synchronized (shared.lock) {
            requireWay();
            var fault = shared.faults.at(NAME, op, shared.traffic.next(NAME));
            if (fault != null && fault.kind() == Fault.Kind.EXIT) {
                return logged(op, new OpResult(fault.exit(), "", fault.err()));
            }
            requireWay();
            if (fault != null && fault.kind() == Fault.Kind.UNDONE) {
                return logged(op, new OpResult(0, "", ""));
            }
            if (fault != null) {
                if (Faults.happens(fault)) {
                    logged(op, carryOut(op, watch));
                }
                throw lost(fault);
            }
            return logged(op, carryOut(op, watch));
        }
    }

    /** Writes go through masters that the writer locked, until another writer takes over or the connection is closed. */
    private void requireWay() {
        requireOpen();
        if (!writer.isEmpty()
                && shared.flaws().fencing()
                && ApiServers.in(fleet).all().stream()
                        .noneMatch(s -> HostParts.of(s.host()).lease.writer().equals(writer))) {
            throw new TransportException(Kind.UNREACHABLE, NAME, "the connection broke");
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new TransportException(Kind.UNREACHABLE, NAME, "the connection broke");
        }
    }

    private OpResult carryOut(Op op, Watch watch) throws InterruptedException {
        shared.observer().acts(op, writer);
        var result = result(op, watch);
        shared.observer().acted(op, result);
        return result;
    }

    private OpResult result(Op op, Watch watch) throws InterruptedException {
        return switch (op) {
            case Op.Api api -> change(api);
            case Op.AwaitCondition await -> await(await, watch);
            default -> throw new IllegalArgumentException(op.describe() + " is not for the API");
        };
    }

    private OpResult change(Op.Api api) {
        var body = new String(api.body().inline(), java.nio.charset.StandardCharsets.UTF_8);
        var answer = verbs().change(api.method(), api.path(), api.contentType(), body);
        shared.changed();
        boolean already = api.method().equals("POST") && answer.body().contains("\"AlreadyExists\"")
                || api.method().equals("DELETE") && answer.status() == 404;
        return answer.status() / 100 == 2 || already
                ? new OpResult(0, "", "")
                : new OpResult(
                        1,
                        "",
                        "HTTP " + answer.status() + ": "
                                + asText(Json.read(answer.body()).path("message")));
    }

    private OpResult await(Op.AwaitCondition op, Watch watch) throws InterruptedException {
        var deadline = fleet.clock().instant().plus(op.deadline());
        var pods = new PodWatch(this::body, watch, fleet.clock().instant());
        while (true) {
            requireOpen();
            var lacking = lacking(op);
            if (pods.isMet(op, lacking, fleet.clock().instant())) {
                return new OpResult(0, "", "");
            }
            boolean fails = pods.ends(op, lacking, fleet.clock().instant());
            if (fails || (!lacking.isEmpty() && !fleet.clock().instant().isBefore(deadline))) {
                var state = Unmet.join("\n", new AwaitedPods(this::body).explained(lacking));
                return fails ? stopped(state, PodWatch.WHY) : new OpResult(137, "", state);
            }
            if (!watch.needless().isEmpty()) {
                return stopped(Unmet.join("\n", lacking), watch.needless());
            }
            if (!shared.traffic.awaitOthers(shared.lock)) {
                shared.elapse(op.interval());
            }
        }
    }

    private static OpResult stopped(String state, String why) {
        return new OpResult(1, "", state + "\nkha stopped waiting: " + why);
    }

    /** The answer to a GET; empty if there is none. The simulated API has no logs. */
    private String body(String path) {
        try {
            var answer = verbs().get(path);
            return answer.found() && !path.contains("/log?") ? answer.body() : "";
        } catch (TransportException _) {
            return "";
        }
    }

    private List<Unmet> lacking(Op.AwaitCondition op) {
        try {
            if (!op.path().startsWith("/")) {
                var answer = there(URI.create(op.path()));
                return answer.status() == 0 ? List.of(Unmet.of(answer.body())) : List.of();
            }
            var list = verbs().get(op.path()).body();
            return OwnConditions.lacking(op, list, this::body).orElseGet(() -> ApiVerbs.lacking(Json.read(list), op));
        } catch (TransportException e) {
            return List.of(Unmet.of(String.valueOf(e.getMessage())));
        }
    }

    /** Answers a request that does not come from kha. */
    public ApiAnswer ask(String method, String path, String contentType, String body) {
        if (path.matches(".*[?&](watch|follow)=(true|1).*")) {
            throw new IllegalStateException("the simulated API supports no watches: read the objects again instead");
        }
        var answer = method.equals("GET")
                ? ClientAnswers.read(path, get(server(), path))
                : ClientAnswers.change(verbs(), method, path, contentType, body);
        shared.changed();
        return answer;
    }

    private OpResult logged(Op op, OpResult result) {
        shared.traffic.done(NAME, op.describe(), result.exit());
        return result;
    }

    @Override
    Map<Read<?>, Object> read(List<Read<?>> reads) {
        synchronized (shared.lock) {
            var all = new LinkedHashMap<Read<?>, Object>();
            var fault = shared.faults.at(NAME, Point.Kind.READS);
            if (fault != null && fault.kind() == Fault.Kind.UNANSWERED) {
                return all;
            }
            if (fault != null) {
                throw lost(fault);
            }
            for (var read : reads) {
                if (!(read instanceof Read.Api api)) {
                    throw new IllegalArgumentException(read + " is not for the API");
                }
                var patch = api.dryRun();
                if (patch != null) {
                    all.put(read, verbs().change("PATCH", api.path(), patch.contentType(), patch.body()));
                } else {
                    all.put(
                            read,
                            api.path().startsWith("/") ? get(server(), api.path()) : there(URI.create(api.path())));
                }
            }
            return all;
        }
    }

    private ApiAnswer there(URI url) {
        int port = url.getPort() < 0 ? 443 : url.getPort();
        if ("http".equals(url.getScheme()) && ApiDefaults.answers(fleet, server().etcd().objects, url)) {
            return new ApiAnswer(200, "ok");
        }
        var apis = ApiServers.in(fleet);
        var server = url.getHost().equals(NodeProxies.ADDRESS) && !masters.isEmpty()
                ? masters.stream()
                        .flatMap(master -> apis.at(master, url.getHost(), port).stream())
                        .findFirst()
                : apis.at(url.getHost(), port);
        return server.map(s -> get(s, url.getRawPath() + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery())))
                .orElseGet(() ->
                        new ApiAnswer(0, "connect to " + url.getHost() + " port " + port + ": connection refused"));
    }

    private ApiAnswer get(ApiServer server, String path) {
        var kubelet = KUBELET.matcher(path);
        return kubelet.matches()
                ? Kubelet.proxied(fleet, server, kubelet.group(1), kubelet.group(2))
                : verbs(server).get(path);
    }

    private ApiServer server() {
        var apis = ApiServers.in(fleet);
        return masters.stream()
                .filter(master -> master.file(Trust.PKI + "sa.key").isFile())
                .findFirst()
                .map(master -> apis.of(master).stream()
                        .filter(server -> masters.contains(server.host()) || ApiServers.isKnown(server, master))
                        .toList())
                .orElseGet(apis::all)
                .stream()
                .findFirst()
                .orElseThrow(() ->
                        new TransportException(Kind.UNREACHABLE, NAME, "no master has an apiserver that answers"));
    }

    private ApiVerbs verbs() {
        return verbs(server());
    }

    private ApiVerbs verbs(ApiServer server) {
        var objects = server.etcd().objects;
        var inputs = List.of(shared.changes.count(), shared.clock.instant());
        objects.reconcile(inputs, new Controllers(fleet, objects)::run);
        return new ApiVerbs(objects, server.version());
    }

    private TransportException lost(Fault fault) {
        shared.dieIfKilled();
        return Faults.silent(fault)
                ? new TransportException(Kind.TIMEOUT, NAME, "no answer")
                : new TransportException(Kind.UNREACHABLE, NAME, "the connection broke");
    }

    /** Writers are held apart by the hosts' leases; this one stands for them. */
    @Override
    public Lease lease(String holder, boolean breaking) {
        writer = holder;
        return Lease.ELSEWHERE;
    }

    @Override
    public Lease leaseAgain(String holder) {
        return lease(holder, false);
    }

    @Override
    public Tunnel tunnel(String address, int port) {
        throw new TransportException(Kind.REFUSED, NAME, "the API opens no tunnels");
    }

    @Override
    public void close() {
        synchronized (shared.lock) {
            closed = true;
            shared.lock.notifyAll(); // who waits looks again
        }
    }
}
