package io.kha.internal.recipe.etcdmember;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.logs.Awaiting;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.EtcdFolder;
import io.kha.internal.recipe.base.ModeChange;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.state.Machine;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.EtcdArguments;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.render.EtcdUser;
import io.kha.internal.render.HardenedFiles;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Content;
import io.kha.transport.Digests;
import io.kha.transport.Engine;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An etcd member on its host, as a container or as a unit: its reads, its state, and the operations that start it. */
public record EtcdMember(Cluster cluster, Host host, Inventory inventory) {
    public static EtcdMember of(Scope scope) {
        return new EtcdMember(scope.cluster(), scope.host(), scope.inventory());
    }

    public static EtcdMember of(Host host, Fleet fleet) {
        return new EtcdMember(fleet.cluster(), host, fleet.inventory());
    }

    private boolean container() {
        return Runtimes.runsEtcd(cluster);
    }

    private EtcdArguments arguments(boolean existing) {
        return EtcdArguments.of(cluster, host, cluster.etcdMembers(), existing);
    }

    private EtcdContainer asContainer() {
        return new EtcdContainer(cluster, host, inventory);
    }

    /**
     * The arguments that the member should have, in the order that it runs with, because another order alone is no reason for a restart.
     */
    private EtcdArguments arguments(Seen seen) {
        var sorted = arguments(added(seen));
        var noted = container() ? asContainer().digest(seen) : seen.text(EtcdUnit.PATH);
        return sorted.unsorted(cluster).stream()
                .filter(arguments -> noted.contains(digest(seen, arguments)))
                .findFirst()
                .orElse(sorted);
    }

    private String digest(Seen seen) {
        return digest(seen, arguments(seen));
    }

    /** The digest of the arguments and of the image, or of the program if kha sends it. */
    private String digest(Seen seen, EtcdArguments arguments) {
        var sent =
                container() ? null : Machine.files(seen, inventory).programs().get("etcd");
        return Digests.sha256((String.join("\n", arguments.lasting())
                                + (container() ? "\n" + asContainer().image(seen) : "")
                                + (sent == null ? "" : "\n" + sent.sha256())
                                + (EtcdUser.isWanted(cluster) ? "\n" + EtcdUser.NAME : ""))
                        .getBytes(StandardCharsets.UTF_8))
                .substring(0, 16);
    }

    private Map<String, String> files(Seen seen) {
        var arguments = arguments(seen);
        return EtcdUnit.files(cluster, arguments, program("etcd"), digest(seen, arguments));
    }

    private String program(String name) {
        return EtcdProgram.path(name, inventory.programs().containsKey(name));
    }

    public List<Read<?>> reads() {
        var data = Read.file(data());
        var environment = Read.text(EtcdUnit.ENVIRONMENT);
        var reads = new ArrayList<Read<?>>(List.of(data, environment, new Read.Unit(EtcdUnit.NAME)));
        if (cluster.runtime().engine() == Engine.DOCKER) { // only Docker runs members as containers
            reads.add(EtcdContainer.READ);
        }
        if (!container()) {
            EtcdUnit.paths(cluster).forEach(path -> reads.add(Read.text(path)));
            reads.addAll(Machine.reads(inventory));
        }
        return reads;
    }

    /** Refuses when etcd runs as a unit but should be a container. Both would use the same ports and data. */
    public Optional<Decision> modeChange(Seen seen, Fleet fleet) {
        return container() && seen.unit(EtcdUnit.NAME).isActive()
                ? Optional.of(ModeChange.refused(
                        fleet,
                        host.name(),
                        "etcd",
                        "the unit " + EtcdUnit.NAME,
                        "a container",
                        Remedy.SET_ETCD_MODE.of("unit")))
                : Optional.empty();
    }

    /** Refuses an image whose etcd cannot use the existing data. For units {@link EtcdProgram} does this. */
    public Optional<Decision> imageRefusal(Seen seen) {
        return container() ? asContainer().imageRefusal(seen) : Optional.empty();
    }

    /** Whether the host's files say that the member was added to an existing etcd. */
    public boolean added(Seen seen) {
        return EtcdUnit.isAdded(seen.text(EtcdUnit.ENVIRONMENT));
    }

    /**
     * Whether the host's files say that the member belongs to this cluster's etcd.
     *
     * @param claimed whether the host belongs to this cluster; only then files without a cluster's name count
     */
    public boolean belongsToCluster(Seen seen, boolean claimed) {
        var environment = seen.text(EtcdUnit.ENVIRONMENT);
        var token = Pattern.compile("(?m)^ETCD_INITIAL_CLUSTER_TOKEN=\"?"
                + Pattern.quote(arguments(false).token()) + "\"?\\s*$");
        return token.matcher(environment).find()
                || claimed
                        && (!environment.isEmpty()
                                || container() && seen.get(EtcdContainer.READ).exists());
    }

    /** The folder that exists once the member has run. */
    public String data() {
        return EtcdFolder.path(cluster);
    }

    public boolean runs(Seen seen) {
        return container()
                ? seen.get(EtcdContainer.READ).running()
                : List.of("active", "activating")
                        .contains(seen.unit(EtcdUnit.NAME).active());
    }

    private String environment() {
        return EtcdUnit.environment(arguments(false));
    }

    /**
     * Whether the member was started with other members or addresses than the definition has now. This matters only until the member has
     * data.
     */
    public boolean startedWithOtherMembers(Seen seen) {
        return !added(seen)
                && (container()
                        ? asContainer().startedWithOtherMembers(seen, arguments(false))
                        : !seen.text(EtcdUnit.ENVIRONMENT).equals(environment()));
    }

    /**
     * Whether the member was started with the wanted configuration, and will start at boot. A member that keeps ending has no process
     * between two starts; then the unit that systemd has loaded counts. A restart would not help it, and the wait for it tells the cause.
     */
    public boolean configured(Seen seen) {
        if (container()) {
            return asContainer().digest(seen).equals(digest(seen));
        }
        var unit = seen.unit(EtcdUnit.NAME);
        var betweenStarts = unit.active().equals("activating") && unit.digest().isEmpty() && !unit.needsReload();
        return (betweenStarts || unit.digest().equals(digest(seen)))
                && unit.enabled().equals("enabled")
                && seen.get(Read.text(EtcdUnit.ENVIRONMENT)).isFile()
                && hasWantedUnit(seen);
    }

    /** Whether the unit file on the host has the wanted text, which includes the program's digest. */
    boolean hasWantedUnit(Seen seen) {
        return files(seen).entrySet().stream()
                .allMatch(file -> seen.text(file.getKey()).equals(file.getValue()));
    }

    /** Starts the member with the wanted configuration, without waiting for a quorum. */
    public List<Op> start(Seen seen) {
        return begin(seen, Op.Unit.Action.RESTART_NO_WAIT);
    }

    /** Starts a learner, whose environment file is written already. */
    public List<Op> start(Seen seen, EtcdArguments entering) {
        return begin(seen, entering, Op.Unit.Action.RESTART_NO_WAIT, false);
    }

    /**
     * Restarts the member with the wanted configuration. First waits until all other members are healthy, so that the restart never
     * costs etcd its quorum.
     */
    public List<Op> restart(Seen seen) {
        return Lists.concat(awaitOthers(seen), begin(seen, Op.Unit.Action.RESTART), List.of(awaitHealthy()));
    }

    /**
     * Waits until every other member takes part in a quorum. If etcd's member list is unknown, every member that etcd has must be
     * healthy, including this one.
     */
    public List<Op> awaitOthers(Seen seen) {
        return awaitOthers(seen, others());
    }

    /** The same for a step that can come before joins: it does not wait for hosts that have no vote yet. */
    public List<Op> awaitOthers(Seen seen, Fleet fleet) {
        var others = new ArrayList<>(others());
        membership(seen).joining(fleet).forEach(it -> others.remove(url(it.address())));
        return awaitOthers(seen, others);
    }

    private List<Op> awaitOthers(Seen seen, List<String> others) {
        if (others.isEmpty()) {
            return List.of();
        }
        var endpoints = String.join(",", others);
        var ops = new ArrayList<Op>();
        ops.add(await("the other etcd members are healthy", EtcdHealth.of(etcdctl(endpoints, "endpoint", "health"))));
        if (!membership(seen).known()) {
            ops.add(await(
                    "all members in etcd's member list are healthy",
                    EtcdHealth.of(etcdctl(endpoints, "endpoint", "health", "--cluster"))));
        }
        return List.copyOf(ops);
    }

    private static Op await(String what, List<String> condition) {
        return Awaiting.ETCD.until(what, condition, Duration.ofMinutes(1), Duration.ofSeconds(1));
    }

    /** Waits until etcd returns its member list. */
    public Op awaitMembers() {
        return await("etcd returns its member list", membersRead().argv());
    }

    /** Whether this is the only member in the definition. */
    public boolean alone() {
        return others().isEmpty();
    }

    private List<String> others() {
        return cluster.etcdMembers().stream()
                .filter(m -> !m.equals(host))
                .map(m -> url(m.address()))
                .toList();
    }

    /** Reads etcd's member list from the host's own member, or from another if that one does not answer. */
    public Read.Command membersRead() {
        var endpoints = Lists.concat(List.of(url(loopback(host))), others());
        return Read.passing(etcdctl(String.join(",", endpoints), "member", "list", "-w", "json")
                .toArray(String[]::new));
    }

    /**
     * Postpones the decision while the plan still waits for etcd's member list.
     *
     * @throws UnknownRead while the list is awaited
     */
    public void requireMemberList(Seen seen) {
        var told = seen.get(membersRead());
        if (told.ok() && told.out().isEmpty()) {
            throw new UnknownRead(host, membersRead(), UnknownRead.Why.UNSETTLED);
        }
    }

    public EtcdMembership membership(Seen seen) {
        return EtcdMembership.of(seen.get(membersRead()), cluster);
    }

    /**
     * Refuses to touch a member while etcd has members that are not in the definition. Their state is unknown, and they count for the
     * quorum.
     */
    public Optional<Decision> strangers(Seen seen, Fleet fleet) {
        var strangers = membership(seen).strangers();
        if (!strangers.isEmpty() && membership(seen).forgotten(cluster).isEmpty()) {
            return Optional.of(Reported.refused(
                    fleet,
                    "etcd",
                    "an etcd member cannot restart until these hosts have left: " + strangers.values(),
                    Remedies.of(
                            Remedies.manual(""),
                            "apply ",
                            Remedy.NEW_PLAN,
                            " with only the hosts changed, and make other edits afterwards")));
        }
        return strangers.isEmpty()
                ? Optional.empty()
                : Optional.of(Reported.refused(
                        fleet,
                        host.name(),
                        Diagnostics.of("etcd has members that are not in the definition: " + strangers.values())
                                .withDetail(". ", "They count for the quorum, which this change could break"),
                        membership(seen)
                                .wayOut(
                                        cluster,
                                        EtcdInstructions.strangers(
                                                membership(seen).withAddresses(strangers.values())))));
    }

    /** Refuses to restart a member with another address or port, because etcd keeps the URLs that the member was added with. */
    public Optional<Decision> addressChange(Seen seen, Fleet fleet) {
        return Optional.ofNullable(membership(seen).otherUrls().get(host.name()))
                .map(urls -> Reported.refused(
                        fleet,
                        host.name(),
                        "the other etcd members expect this member at " + urls + ", but the definition says "
                                + EtcdMembership.peer(host, cluster),
                        Remedies.of("restore the old address and ", Remedy.ETCD_PEER_PORT)
                                .line(". ", "kha does not move etcd members")));
    }

    /** Waits until the member answers. A learner does so once it has got etcd's data, which may take minutes. */
    public Op awaitAnswer() {
        return Awaiting.ETCD.until(
                "etcd answers on " + host, statusRead().argv(), Duration.ofMinutes(9), Duration.ofSeconds(1));
    }

    /** Waits until the member takes part in a quorum. */
    public Op awaitHealthy() {
        return Awaiting.ETCD.until(
                "etcd has a quorum and " + host + " takes part",
                health(),
                Duration.ofMinutes(3),
                Duration.ofMillis(500));
    }

    private List<Op> begin(Seen seen, Op.Unit.Action how) {
        var enters =
                how == Op.Unit.Action.RESTART_NO_WAIT && !seen.file(data()).exists() && startedWithOtherMembers(seen);
        // the file says how the member entered the cluster, and must not change
        return begin(
                seen,
                arguments(seen),
                how,
                enters || !seen.get(Read.text(EtcdUnit.ENVIRONMENT)).isFile());
    }

    private List<Op> begin(Seen seen, EtcdArguments arguments, Op.Unit.Action how, boolean withEnvironment) {
        var ops = new ArrayList<Op>();
        ops.add(new Op.MakeDirectory(cluster.etcd().dataDir(), "0700", EtcdUser.owner(cluster)));
        if (container()) {
            ops.add(new Op.RunContainer(asContainer().spec(seen, arguments, digest(seen, arguments))));
            return ops;
        }
        files(seen)
                .forEach((path, text) ->
                        ops.addAll(NeededOps.file(seen, path, HardenedFiles.mode(cluster), Content.of(text))));
        if (withEnvironment) {
            ops.add(NeededOps.written(EtcdUnit.ENVIRONMENT, "0644", Content.of(environment())));
        }
        ops.add(new Op.Unit(EtcdUnit.NAME, Op.Unit.Action.RELOAD));
        ops.add(new Op.Unit(EtcdUnit.NAME, Op.Unit.Action.ENABLE));
        ops.add(new Op.Unit(EtcdUnit.NAME, how));
        return ops;
    }

    /** The loopback address, in the family of the host's address. */
    public static String loopback(Host host) {
        return host.address().contains(":") ? "::1" : "127.0.0.1";
    }

    private String url(String address) {
        return Etcdctl.url(address, cluster);
    }

    /** Reads the member's status. */
    public Read.Command statusRead() {
        return Read.passing(
                etcdctl(url(loopback(host)), "endpoint", "status", "-w", "json").toArray(String[]::new));
    }

    private List<String> etcdctl(String endpoints, String... arguments) {
        return Etcdctl.of(cluster, inventory).command(endpoints, arguments);
    }

    /** An etcdctl command for the member on the same host. */
    public List<String> local(String... arguments) {
        return etcdctl(url(loopback(host)), arguments);
    }

    private List<String> health() {
        return EtcdHealth.of(local("endpoint", "health"));
    }

    /** Reads whether the member takes part in a quorum. */
    public Read.Command healthRead() {
        return Read.passing(health().toArray(String[]::new));
    }

    /**
     * Whether the member takes part in a quorum, so that a mistake would do harm. A timeout, or a running member without etcdctl, does
     * not count as a no.
     *
     * @throws UnknownRead when this is unknown
     */
    public boolean serves(Seen seen) {
        if (!healthy(seen) && mayServe(seen)) {
            throw CommandOutput.unknown(seen, healthRead());
        }
        return healthy(seen);
    }

    /** Whether the member takes part in a quorum, or may do so because it timed out, or runs and could not be asked. */
    public boolean mayServe(Seen seen) {
        var health = seen.get(healthRead());
        return health.ok()
                || health.exit() == CommandAnswer.NO_TIME
                || (CommandOutput.whyUnanswered(health).isPresent() && mayRun(seen));
    }

    /** Whether nothing shows that the member is stopped. Of a static pod, only the probe tells. */
    public boolean mayRun(Seen seen) {
        return cluster.etcd().isStacked() ? !EtcdHealth.hasNoPod(seen.get(healthRead())) : runs(seen);
    }

    /** Whether the member answered that it takes part in a quorum. */
    public boolean healthy(Seen seen) {
        return seen.get(healthRead()).ok();
    }

    /** Those of the hosts whose members answered that they take part in a quorum. */
    public static List<Host> healthyAmong(List<Host> hosts, Fleet fleet) {
        return fleet.answering(hosts).stream()
                .filter(host -> of(host, fleet).healthy(fleet.seen(host)))
                .toList();
    }

    /** Whether a host is the cluster's, and has a member that may serve. */
    public static boolean isLive(Host host, Fleet fleet) {
        return Ownership.isOurs(host, fleet)
                && fleet.seen(host).file(Notes.ETCD_FORMED).exists()
                && of(host, fleet).mayServe(fleet.seen(host));
    }

    /** The list of members as each healthy member has it. */
    public static Stream<EtcdMembership> healthyMemberships(Fleet fleet) {
        return healthyAmong(fleet.cluster().etcdMembers(), fleet).stream()
                .map(host -> of(host, fleet).membership(fleet.seen(host)));
    }
}
