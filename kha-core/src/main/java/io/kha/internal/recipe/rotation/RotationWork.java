package io.kha.internal.recipe.rotation;

import io.kha.Cluster;
import io.kha.Rotation;
import io.kha.internal.logs.Awaiting;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.certificates.CertificatesCheck;
import io.kha.internal.recipe.components.Components;
import io.kha.internal.recipe.components.StaticPods;
import io.kha.internal.recipe.etcd.EtcdCertificates;
import io.kha.internal.recipe.etcdmember.EtcdContainer;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.QuorumWait;
import io.kha.internal.recipe.pki.EtcdClientCertificate;
import io.kha.internal.recipe.pki.LeafFiles;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.render.Flanneld;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a stage of a rotation does on a host. Each method gives no operations if the keys do not concern its programs. */
record RotationWork(Rotation stage, Set<Rotation.Key> keys, Seen seen, Fleet fleet) {
    static final Unfinished UNFINISHED = new Unfinished("rotation");

    private Cluster cluster() {
        return fleet.cluster();
    }

    private boolean issues() {
        return stage == Rotation.ISSUE_NEW;
    }

    private Stream<RotatedKey> rotated() {
        return keys.stream().sorted().map(RotatedKey::new);
    }

    private List<Op> trust(Stream<RotatedKey> which) {
        return which.flatMap(key -> key.trust(stage, seen, fleet).stream())
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private List<Op> issue(List<LeafFiles> leaves) {
        return leaves.stream()
                .filter(leaf ->
                        issues() && rotated().anyMatch(key -> key.authority().equals(Optional.of(leaf.ca()))))
                .flatMap(leaf -> leaf.ops(seen, fleet).stream())
                .toList();
    }

    List<Op> make(RotatedKey key) {
        return keys.contains(key.key()) && !key.isMade(seen) ? key.make(seen, fleet) : List.of();
    }

    List<Op> signing() {
        return rotated().flatMap(key -> key.sign(seen, fleet).stream()).toList();
    }

    /** The certificates that kha issues, except those of etcd's members. */
    List<Op> certificates() {
        var leaves = new ArrayList<>(Components.of(cluster()).certificates(seen.host()));
        if (cluster().masters().contains(seen.host()) && !cluster().etcd().isStacked()) {
            leaves.add(EtcdClientCertificate.LEAF);
        }
        return issue(leaves);
    }

    /** etcd reads its authority when it starts, and its certificates for every connection. */
    List<Op> etcd() {
        if (!keys.contains(Rotation.Key.ETCD_CA)) {
            return List.of();
        }
        var member = new EtcdMember(cluster(), seen.host(), fleet.inventory());
        var ops = trust(Stream.of(new RotatedKey(Rotation.Key.ETCD_CA)));
        if (cluster().etcd().isStacked()) {
            return stackedEtcd(member, ops);
        }
        ops.addAll(issue(EtcdCertificates.leaves(seen.host())));
        if (!issues()) {
            ops.addAll(0, member.awaitOthers(seen));
            ops.add(
                    Runtimes.runsEtcd(cluster())
                            ? NeededOps.command(
                                    List.of("docker", "restart", EtcdContainer.NAME), Duration.ofMinutes(2), Map.of())
                            : new Op.Unit(EtcdUnit.NAME, Op.Unit.Action.RESTART));
        }
        ops.add(member.awaitHealthy());
        return ops;
    }

    /** The apiserver beside a stacked member restarts with it. */
    private List<Op> stackedEtcd(EtcdMember member, List<Op> ops) {
        var renew = List.of(Release.of(cluster()).renewCertificate().split(" "));
        ops.add(new StaticPods(cluster())
                .withValidity(
                        QuorumWait.in(script("rotate-etcd"), seen.host(), cluster()),
                        seen.host(),
                        Release.of(cluster()))
                .awaiting(stage == Rotation.ISSUE_NEW ? Awaiting.NOTHING : Awaiting.NODE.and(Awaiting.ETCD))
                .defining("renew", renew)
                .detached(Duration.ofMinutes(10), makes()));
        ops.add(member.awaitHealthy());
        if (issues()) {
            return ops;
        }
        // Only a running member can ask the others. After an interruption it may be down, and then its restart costs no
        // quorum.
        return Lists.concat(
                seen.get(UNFINISHED.read()).exists() && !member.mayServe(seen)
                        ? List.<Op>of()
                        : member.awaitOthers(seen),
                Components.inTurn(UNFINISHED, ops, seen, fleet));
    }

    List<Op> controlPlane() {
        var ops = trust(issues() ? Stream.empty() : rotated());
        var programs = UnitProgram.CONTROL_PLANE.subList(
                0,
                keys.contains(Rotation.Key.CLUSTER_CA)
                        ? 3
                        : keys.contains(Rotation.Key.FRONT_PROXY_CA)
                                        || (issues() && keys.contains(Rotation.Key.SERVICE_ACCOUNTS))
                                ? 2
                                : 1);
        ops.addAll(restart(programs));
        return Components.inTurn(UNFINISHED, ops, seen, fleet);
    }

    /** A kubelet that starts also fetches new tokens for its pods. */
    List<Op> node() {
        var ops = trust(cluster().masters().contains(seen.host()) ? Stream.empty() : rotated());
        if (keys.contains(Rotation.Key.ETCD_CA) && Flanneld.isUsed(cluster())) {
            ops.addAll(restart(List.of(UnitProgram.FLANNELD)));
        }
        if (keys.contains(Rotation.Key.CLUSTER_CA) || (issues() && keys.contains(Rotation.Key.SERVICE_ACCOUNTS))) {
            ops.addAll(Components.of(cluster()).rotateNode(newKeys(), seen, fleet));
        }
        return ops;
    }

    /** A Secret has one valid token at a time, so these change only when the old key ends. */
    List<Op> tokens() {
        return keys.contains(Rotation.Key.SERVICE_ACCOUNTS)
                ? List.of(script("rotate-tokens").awaiting(Awaiting.API).detached(Duration.ofHours(1), Map.of()))
                : List.of();
    }

    private List<Op> restart(List<UnitProgram> programs) {
        return Components.of(cluster()).rotate(programs, newKeys(), seen, fleet);
    }

    private Components.NewKeys newKeys() {
        return new Components.NewKeys(stage, keys, makes());
    }

    private HostScript script(String name) {
        return newKeys().script(name, seen.host(), cluster());
    }

    private Map<Read<?>, Object> makes() {
        var changed = Stream.<Read<?>>concat(
                CertificatesCheck.paths(seen.host(), cluster()).stream().map(Read.Certificates::new),
                Stream.of(Roles.ADMIN));
        return ApiLists.disturbedAnd(changed.toList());
    }
}
