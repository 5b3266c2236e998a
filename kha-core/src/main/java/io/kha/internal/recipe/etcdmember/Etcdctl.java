package io.kha.internal.recipe.etcdmember;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.logs.Awaiting;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.render.EtcdArguments;
import io.kha.internal.render.Flanneld;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Inventory;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Commands of etcdctl on a member's host.
 *
 * @param program how the host starts etcdctl
 */
public record Etcdctl(Cluster cluster, List<String> program) {
    /** The etcdctl beside a running member. */
    public static Etcdctl of(Cluster cluster, Inventory inventory) {
        if (cluster.etcd().isStacked()) {
            return new Etcdctl(cluster, Lists.with(StackedEtcd.TOOLS, "etcdctl"));
        }
        return new Etcdctl(
                cluster,
                Runtimes.runsEtcd(cluster)
                        ? List.of("docker", "exec", "-e", "ETCDCTL_API=3", EtcdContainer.NAME, "etcdctl")
                        : List.of(
                                "env",
                                "ETCDCTL_API=3",
                                EtcdProgram.path("etcdctl", inventory.programs().containsKey("etcdctl"))));
    }

    /** An etcdctl that also works while the host's own member does not run. */
    public static Etcdctl apart(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (!Runtimes.runsEtcd(cluster)) {
            return of(cluster, fleet.inventory());
        }
        var image = new EtcdContainer(cluster, seen.host(), fleet.inventory()).image(seen);
        return new Etcdctl(
                cluster,
                EtcdContainer.once(
                        "host",
                        "--volume=" + PkiFiles.ETCD_FOLDER + ":" + PkiFiles.ETCD_FOLDER + ":ro",
                        "--entrypoint=etcdctl",
                        image));
    }

    /** How a member's host runs any of etcd's programs with the member's folders, kha's, and those named. Only a stacked member has to run for that. */
    public static List<String> tools(Seen seen, Fleet fleet, String... folders) {
        var cluster = fleet.cluster();
        if (cluster.etcd().isStacked()) {
            return StackedEtcd.TOOLS;
        }
        if (!Runtimes.runsEtcd(cluster)) {
            return List.of(
                    "env",
                    "ETCDCTL_API=3",
                    "PATH=" + EtcdProgram.path("", fleet.inventory().programs().containsKey("etcdctl")));
        }
        var argv = new ArrayList<>(EtcdContainer.once("host", "--entrypoint="));
        Stream.concat(Stream.of(PkiFiles.ETCD_FOLDER, cluster.etcd().dataDir(), "/var/lib/kha"), Stream.of(folders))
                .forEach(folder -> argv.add("--volume=" + folder + ":" + folder));
        argv.add(new EtcdContainer(cluster, seen.host(), fleet.inventory()).image(seen));
        return List.copyOf(argv);
    }

    public static String url(String address, Cluster cluster) {
        return EtcdArguments.url(cluster, address, cluster.etcd().clientPort());
    }

    public List<String> command(String endpoints, String... arguments) {
        var argv = authenticated();
        argv.add(program.size(), "--endpoints=" + endpoints);
        argv.addAll(List.of(arguments));
        return argv;
    }

    /** The command with its credentials, and without endpoints. */
    List<String> authenticated() {
        var argv = new ArrayList<>(program);
        if (!EtcdArguments.isPlain(cluster)) {
            argv.addAll(List.of(
                    "--cacert=" + CaFiles.ETCD.certificate(),
                    "--cert=" + PkiFiles.ETCD_SERVER + PkiFiles.CERTIFICATE,
                    "--key=" + PkiFiles.ETCD_SERVER + PkiFiles.KEY));
        }
        return argv;
    }

    /** A command for the API that the cluster's flanneld reads. etcdctl has other flags for v2. */
    public List<String> ofFlanneld(List<String> v2, List<String> v3) {
        var old = Flanneld.readsV2(cluster);
        var renamed = old
                ? Map.of(
                        "ETCDCTL_API=3",
                        "ETCDCTL_API=2",
                        "--cacert=",
                        "--ca-file=",
                        "--cert=",
                        "--cert-file=",
                        "--key=",
                        "--key-file=")
                : Map.<String, String>of();
        var argv = new ArrayList<>(command(endpoints(cluster.etcdMembers())));
        renamed.forEach((now, then) -> argv.replaceAll(word -> word.replace(now, then)));
        argv.addAll(old ? v2 : v3);
        return argv;
    }

    private String endpoints(List<Host> members) {
        return members.stream().map(m -> url(m.address(), cluster)).collect(Collectors.joining(","));
    }

    /** The peer URLs of the members that these operations remove. */
    public static List<String> removed(List<Op> ops) {
        return Lists.only(Op.Exec.class, ops).stream()
                .filter(exec ->
                        HostScript.subjects("etcd-member", List.of(exec)).contains("remove"))
                .map(exec -> exec.argv().getLast())
                .toList();
    }

    public Op awaitHealthy(List<Host> members) {
        return Awaiting.ETCD.until(
                "etcd is healthy on " + members.stream().map(Host::name).collect(Collectors.joining(", ")),
                EtcdHealth.of(command(endpoints(members), "endpoint", "health")),
                Duration.ofMinutes(3),
                Duration.ofSeconds(1));
    }

    /**
     * Changes a member unless that is done already.
     *
     * @param verb {@code add} as a learner, {@code promote} or {@code remove}
     * @param voters the members that are asked
     */
    public Op change(String verb, Host member, List<Host> voters) {
        return change(verb, EtcdMembership.peer(member, cluster), voters);
    }

    /** The same for the member with this peer URL. */
    public Op change(String verb, String peer, List<Host> voters) {
        return HostScript.of("etcd-member", verb, peer)
                .defining("etcdctl", command(endpoints(voters)))
                .attached(Duration.ofMinutes(10), Map.of());
    }
}
