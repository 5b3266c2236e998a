package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.Secret;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.Kubeconfig;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.ClusterApi;
import io.kha.step.Fleet;
import io.kha.transport.Batch;
import io.kha.transport.CommandAnswer;
import io.kha.transport.FileState;
import io.kha.transport.Read;
import io.kha.transport.Reply;
import io.kha.transport.TransportException;
import io.kha.transport.Watch;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads hosts and the cluster's API into facts, in one remote execution a host. */
final class Survey {
    static final Read.File ADMIN = Read.secret(Kubeconfig.ADMIN);

    private static final Read.Command USER = Read.command("id", "-u");

    private final Cluster cluster;
    private final Connections connections;
    private final Facts facts;
    private final Inventory inventory;
    private final List<Read<?>> identity;
    private final List<Read<?>> history;
    private final OwnerCheck owners;
    private final Outages outages;
    private final Set<Graph.Node> refreshed = new HashSet<>();
    private final Set<Host> knownAsRoot = new HashSet<>(Set.of(Fleet.API));

    @Nullable
    private final ClusterApi api;

    /** Takes as {@code identity} what is read of masters beside their kubeconfig, to tell whose API that leads to, and as {@code history} what is always read of them. */
    Survey(
            Cluster cluster,
            Connections connections,
            Facts facts,
            Inventory inventory,
            List<Read<?>> identity,
            List<Read<?>> history,
            OwnerCheck owners,
            Outages outages,
            @Nullable ClusterApi api) {
        this.outages = outages;
        this.owners = owners;
        this.cluster = cluster;
        this.connections = connections;
        this.facts = facts;
        this.inventory = inventory;
        this.identity = identity;
        this.history = history;
        this.api = api;
    }

    Outages outages() {
        return outages;
    }

    /**
     * Reads everything that the steps of a graph need from each host, and the kubeconfig if steps need the API. Blocks until all hosts have
     * answered or failed.
     */
    void read(Graph graph) throws InterruptedException {
        var hosts = new LinkedHashSet<Host>(graph.hosts());
        if (hosts.contains(Fleet.API)) {
            hosts.addAll(cluster.masters());
        }
        if (resetsHosts(graph)) {
            hosts.addAll(Lists.concat(cluster.masters(), cluster.etcdMembers()));
        }
        read(hosts, host -> reads(host, graph));
    }

    /** A reset of hosts needs the masters to tell whose hosts they are, and the members to tell a clone. An unread host counts as silent. */
    private static boolean resetsHosts(Graph graph) {
        return graph.has(StepId.RESET_HOST.id());
    }

    /** Reads the kubeconfigs and tries the API, for a graph that has no step there. */
    void reachApi() throws InterruptedException {
        var hosts = new LinkedHashSet<>(cluster.masters());
        hosts.add(Fleet.API);
        read(hosts, host -> host.equals(Fleet.API) ? List.of() : List.of(ADMIN));
    }

    /** Asks the API for what is not known yet, unless it was out of reach. */
    void complete(List<Read<?>> reads) throws InterruptedException {
        if (!facts.isOutOfReach(Fleet.API) && !facts.asked(Fleet.API).containsAll(reads)) {
            var unasked = cluster.masters().stream()
                    .filter(it -> facts.silence(it) == null && !facts.asked(it).contains(ADMIN));
            read(new LinkedHashSet<>(unasked.toList()), _ -> Lists.with(identity, ADMIN));
            read(Map.of(Fleet.API, reads));
        }
    }

    private Set<Read<?>> reads(Host host, Graph graph) {
        var all = new LinkedHashSet<Read<?>>();
        graph.on(host).forEach(node -> all.addAll(reads(node)));
        if ((!graph.on(Fleet.API).isEmpty() || resetsHosts(graph))
                && cluster.masters().contains(host)) {
            all.add(ADMIN);
            all.addAll(identity);
        }
        if (cluster.masters().contains(host)) {
            all.addAll(history);
            all.addAll(MastersRecord.reads(cluster));
        }
        return all;
    }

    /** Reads hosts in parallel, then the API; blocks until all have answered or failed. */
    void read(Map<Host, ? extends Collection<Read<?>>> wanted) throws InterruptedException {
        read(wanted.keySet(), host -> {
            Collection<Read<?>> reads = wanted.get(host);
            return reads == null ? List.of() : reads;
        });
    }

    /** Reads hosts in parallel, then the API. The reads of a host are computed when its turn comes, to save memory with many hosts. */
    private void read(Set<Host> hosts, Function<Host, Collection<Read<?>>> wanted) throws InterruptedException {
        owners.check(hosts);
        var left = hosts.stream().filter(h -> !h.equals(Fleet.API)).iterator();
        for (int i = 0; i < connections.parallelism(); i++) {
            readNext(left, wanted);
        }
        connections.tasks().drain();
        owners.check(hosts);
        if (hosts.contains(Fleet.API)) {
            // No tunnel may lead through these: a restored copy of the cluster accepts the same keys.
            owners.owners().foreign().keySet().forEach(connections::drop);
            submit(Fleet.API, wanted.apply(Fleet.API), () -> {});
            connections.tasks().drain();
        }
    }

    private void readNext(Iterator<Host> left, Function<Host, Collection<Read<?>>> wanted) {
        if (left.hasNext()) {
            var host = left.next();
            submit(host, owners.reads(host, wanted.apply(host)), () -> readNext(left, wanted));
        }
    }

    /** Reads one host, and runs {@code then} after it has answered or failed. */
    void submit(Host host, Collection<Read<?>> reads, Runnable then) {
        submit(host, reads, then, connections.connected(host));
    }

    /** Reads one host. A connection from an earlier call may be dead; then this tries once more. */
    private void submit(Host host, Collection<Read<?>> reads, Runnable then, boolean again) {
        if (facts.leftOut(host) != null) {
            then.run();
            return;
        }
        var all = new LinkedHashSet<>(reads);
        if (cluster.masters().contains(host) && !facts.asked(host).containsAll(MastersRecord.reads(cluster))) {
            all.addAll(MastersRecord.reads(cluster));
        }
        var asking = new LinkedHashSet<>(all);
        if (!knownAsRoot.contains(host)) {
            asking.add(USER);
        }
        var batch = Batch.reading(List.copyOf(asking));
        if (host.equals(Fleet.API) && kubeconfigs().isEmpty()) {
            withoutKubeconfig();
            then.run();
            return;
        }
        var asked = facts.now();
        var outdated = facts.outdated(host);
        outages.submit(host, execution(host, () -> batch, Watch.NONE), (reply, trouble) -> {
            if (reply != null && outdated.getAsBoolean()) {
                submit(host, reads, then, again);
                return;
            } else if (reply != null && isUnprivileged(reply)) {
                facts.silent(host, notRoot(host));
            } else if (reply != null) {
                knownAsRoot.add(host);
                facts.answered(host, asked, all, reply.answers());
            } else if (again && !outages.gaveUp(host)) {
                submit(host, reads, then, false);
                return;
            } else if (trouble != null) {
                facts.silent(host, trouble);
            }
            then.run();
        });
    }

    /** To a user other than root, private files look absent and probes fail, so none of its answers may be used. */
    private static boolean isUnprivileged(Reply reply) {
        return reply.answers().get(USER) instanceof CommandAnswer id
                && id.ok()
                && id.out().strip().matches("[1-9]\\d*");
    }

    private TransportException notRoot(Host host) {
        return new TransportException(
                TransportException.Kind.REFUSED,
                host.name(),
                "commands do not run as root (connect as root or with sudo: " + Remedy.SUDO.in(cluster.wording())
                        + ")");
    }

    /** Notes why the API cannot be asked. The cluster is only known not to be built if every master was read. */
    private void withoutKubeconfig() {
        var silent = cluster.masters().stream()
                .filter(master -> facts.silence(master) != null)
                .findFirst();
        if (silent.isPresent()) {
            facts.silent(
                    Fleet.API, facts.trouble(silent.get()).code(), "kha could not read a kubeconfig on any master");
        } else if (unreadMaster().isPresent()) {
            facts.silent(
                    Fleet.API,
                    ErrorCode.UNREADABLE_STATE,
                    "kha cannot read " + ADMIN.path() + " on " + unreadMaster().get());
        } else {
            facts.silent(Fleet.API, ErrorCode.NOT_BUILT, "no master has a control plane yet");
        }
    }

    /** A master that may have a kubeconfig which kha could not read, if no other has one. */
    Optional<Host> unreadMaster() {
        return cluster.masters().stream()
                .filter(master -> facts.leftOut(master) == null && facts.find(master, ADMIN) == null)
                .filter(master ->
                        facts.silence(master) != null || facts.asked(master).contains(ADMIN))
                .filter(_ -> kubeconfigs().isEmpty())
                .findFirst();
    }

    /** Returns the work of executing a batch on a host or on the API. Must be called on the deciding thread, because it uses the facts. */
    Tasks.Work<Reply> execution(Host host, Tasks.Work<Batch> batch, Watch watch) {
        if (!host.equals(Fleet.API)) {
            return () ->
                    connections.execute(host, batch.run(), facts.readErrors().of(host, watch));
        }
        var provider = api;
        var configs = kubeconfigs();
        if (provider == null || configs.isEmpty()) {
            return () -> {
                var why = provider == null
                        ? "no Kubernetes API client found: add the module kha-k8s"
                        : "no master has " + ADMIN.path();
                var cause =
                        (provider == null ? ErrorCode.MISSING_DEPENDENCY : ErrorCode.API_UNAVAILABLE).exception(why);
                throw new TransportException(TransportException.Kind.UNREACHABLE, host.name(), why, cause);
            };
        }
        return connections.onApi(new ApiAccess(cluster, provider, configs), batch, watch);
    }

    /** The reads that a step announces for a host. */
    List<Read<?>> reads(Graph.Node node) {
        return node.step().reads(new Scope(node.host(), cluster, inventory));
    }

    /** The administrator's kubeconfigs of all masters, without duplicates. */
    List<Secret> kubeconfigs() {
        var all = new LinkedHashSet<Secret>();
        for (var master : cluster.masters()) {
            if (facts.find(master, ADMIN) instanceof FileState f
                    && f.secret() != null
                    && owners.mayUseKeysOf(master)
                    && !f.secret().revealText().isBlank()) {
                all.add(f.secret());
            }
        }
        return List.copyOf(all);
    }

    /** The masters that have an administrator's kubeconfig. */
    static List<Host> mastersWithKubeconfig(Cluster cluster, Facts facts) {
        return cluster.masters().stream()
                .filter(m -> facts.find(m, ADMIN) instanceof FileState f && f.isFile())
                .toList();
    }

    /** Whether no other master has an administrator's kubeconfig. */
    boolean isOnlyMasterWithKubeconfig(Host host) {
        return mastersWithKubeconfig(cluster, facts).stream().allMatch(host::equals);
    }

    /**
     * Warns of masters whose SSH server does not allow forwarding. Only tested before there is an API: later, the connection to the API
     * shows it.
     */
    List<Diagnostic> closed(Graph graph) throws InterruptedException {
        var tunnels = api != null && api.throughHosts() && connections.needsTunnels();
        if (!tunnels || graph.on(Fleet.API).isEmpty() || !kubeconfigs().isEmpty()) {
            return List.of();
        }
        var answering = cluster.masters().stream()
                .filter(master -> facts.silence(master) == null)
                .toList();
        return ForwardingCheck.warnings(
                connections, answering, cluster.kubeadm().bindPort());
    }

    /**
     * What to read again of the API when a step first lacks an answer: all that steps announce. What they have looked up besides may be all
     * objects of all charts, so it is forgotten until one needs it.
     */
    Set<Read<?>> refreshApi(Graph.Node node, Graph graph) {
        if (!refreshed.add(node)) {
            return Set.of();
        }
        var announced = reads(Fleet.API, graph);
        var others = new HashSet<>(facts.asked(Fleet.API));
        others.removeAll(announced);
        facts.forget(Fleet.API, others);
        return announced;
    }

    /** Everything that was ever read from a host, to read it again. */
    List<Read<?>> allReads(Host host, Graph graph) {
        var all = reads(host, graph);
        all.addAll(facts.asked(host));
        // Dry runs are large, and each is needed once.
        all.removeIf(read -> read instanceof Read.Api api && api.dryRun() != null);
        return List.copyOf(all);
    }
}
