package io.kha.internal.recipe.etcd;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.adoption.StaticPod;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdStatus;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.remedy.Retry;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.Advice;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.util.YamlTrees;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** What is known of an etcd that has reached its quota. */
public final class FullEtcd {
    public static final String QUOTA = "quota-backend-bytes";

    private static final long DEFAULT_QUOTA = 2L << 30;
    private static final Pattern QUOTA_FLAG = Pattern.compile("(?im)^[^#\\n]*quota.backend.bytes=\"?(-?\\d+)");

    private FullEtcd() {}

    static List<Read<?>> reads(Scope scope) {
        var status = EtcdMember.of(scope).statusRead();
        return scope.cluster().etcd().isStacked()
                ? List.of(status, StackedEtcd.MANIFEST, Read.file(Notes.ETCD_FORMED), new Read.Unit(Names.KUBELET))
                : List.of(status);
    }

    static EtcdStatus status(Host host, Fleet fleet) {
        return EtcdStatus.of(fleet.seen(host).get(EtcdMember.of(host, fleet).statusRead()));
    }

    /** Whether a master has a stacked member, and a kubelet that runs it. A restore has stopped the kubelet at this point. */
    public static boolean hasStaticPod(Seen seen) {
        return seen.get(StackedEtcd.MANIFEST).exists()
                && seen.unit(Names.KUBELET).isActive();
    }

    /** Also if its manifest or the kubelet's files are lost, which earlier steps write again. */
    private static boolean willRun(Seen seen) {
        return hasStaticPod(seen)
                || (seen.unit(Names.KUBELET).active().startsWith("activ")
                        && seen.file(Notes.ETCD_FORMED).exists());
    }

    /** The members that can be worked on. Earlier steps have started the external ones. */
    static List<Host> members(Fleet fleet) {
        return fleet.answering(fleet.cluster().etcdMembers()).stream()
                .filter(host ->
                        !fleet.cluster().etcd().isStacked() || (willRun(fleet.seen(host)) && !learns(host, fleet)))
                .toList();
    }

    /** A learner refuses health checks, defragmentation and changes of alarms. */
    static boolean learns(Host host, Fleet fleet) {
        return Known.orElse(() -> status(host, fleet.advisory()).learner(), false);
    }

    /** Whether the host's member has the alarm NOSPACE. For a member that did not run when it was asked, the others tell. */
    static boolean isAlarmed(Host host, Fleet fleet) {
        var members = members(fleet);
        return members.contains(host)
                && (status(host, fleet).member().isEmpty() ? members : List.of(host))
                        .stream().anyMatch(asked -> !status(asked, fleet).full().isEmpty());
    }

    /** Whether the host's member has to shrink before the alarm can be cleared. */
    static boolean needsRoom(Host host, Fleet fleet) {
        return isAlarmed(host, fleet)
                && (status(host, fleet).member().isEmpty()
                        || status(host, fleet).size() > limit(quota(fleet.seen(host), fleet.cluster())));
    }

    /** With a larger database, the alarm would be back at once. */
    static long limit(long quota) {
        return quota - quota / 10;
    }

    /** Whether any member has the alarm NOSPACE. */
    public static boolean isFull(Fleet fleet) {
        return members(fleet).stream().anyMatch(host -> isAlarmed(host, fleet));
    }

    /** The quota in bytes that the member runs with after the earlier steps. */
    static long quota(Seen seen, Cluster cluster) {
        return bytes(Optional.ofNullable(cluster.etcd().extraArgs().get(QUOTA))
                .orElseGet(() -> cluster.etcd().isStacked()
                        ? StaticPod.of(seen, "etcd").flags().getOrDefault(QUOTA, "0")
                        : "0"));
    }

    /** The quota in the member's manifest or unit. Empty if it has neither, as in a Docker container. */
    static Optional<Long> configuredQuota(Seen seen, Cluster cluster) {
        var paths = cluster.etcd().isStacked() ? List.of(StackedEtcd.MANIFEST.path()) : EtcdUnit.paths(cluster);
        return Known.asked(
                        () -> String.join("\n", paths.stream().map(seen::text).toList()))
                .filter(text -> !text.isBlank())
                .map(QUOTA_FLAG::matcher)
                .map(flag -> bytes(flag.find() ? flag.group(1) : "0"));
    }

    /** The quota of the last apply that has ended. An interrupted one may have changed the files of some members only. */
    static Optional<Long> appliedQuota(Fleet fleet) {
        return History.of(fleet).applied().stream()
                .flatMap(last -> YamlTrees.ifReadable(last.definition()).stream())
                .map(definition -> bytes(asText(definition.at("/etcd/extraArgs/" + QUOTA))))
                .findFirst();
    }

    /** The definition's quota in bytes. */
    public static long definedQuota(Cluster cluster) {
        return bytes(cluster.etcd().extraArgs().getOrDefault(QUOTA, "0"));
    }

    private static long bytes(String flag) {
        var bytes = isQuota(flag) ? Long.parseLong(flag) : 0;
        return bytes == 0 ? DEFAULT_QUOTA : bytes < 0 ? Long.MAX_VALUE : bytes; // as etcd reads the flag
    }

    /** Refuses to restart a member that takes writes with a quota under which it would take none, as an outdated definition would. */
    public static Optional<Decision> quotaRefusal(Seen seen, Fleet fleet) {
        return outgrown(status(seen.host(), fleet), definedQuota(fleet.cluster()))
                .map(what -> Decision.refused(
                        seen.host().name(), what, "keep the larger " + QUOTA + " in etcd's extraArgs"));
    }

    /** Whether a member that takes writes would take none with this value of the quota's flag. */
    public static boolean hasOutgrown(String flag, Fleet fleet) {
        return fleet.answering(fleet.cluster().etcdMembers()).stream()
                .flatMap(host -> Known.asked(() -> status(host, fleet)).stream())
                .anyMatch(status -> outgrown(status, bytes(flag)).isPresent());
    }

    private static Optional<String> outgrown(EtcdStatus status, long quota) {
        return status.size() < quota || !status.full().isEmpty()
                ? Optional.empty()
                : Optional.of("etcd's database has " + (status.size() >> 20)
                        + " MiB, so it would accept no writes with the definition's quota of " + (quota >> 20)
                        + " MiB");
    }

    public static boolean isQuota(String flag) {
        return flag.matches("-?[0-9]{1,18}");
    }

    static Op script(Host host, Fleet fleet, String... arguments) {
        var op = HostScript.of("etcd-space", arguments)
                .defining("etcdctl", EtcdMember.of(host, fleet).local())
                .attached(Duration.ofHours(1), Map.of());
        return Advice.LARGER_QUOTA.on(op);
    }

    /** Refuses an adoption, whose first write to the API comes before this chapter. */
    public static Optional<Decision> adoptionRefusal(Fleet fleet) {
        return members(fleet).stream()
                .filter(host -> !status(host, fleet).full().isEmpty())
                .findFirst()
                .map(host -> Retry.after(Decision.refused(
                        "etcd",
                        "etcd's database has reached its quota (alarm NOSPACE), and the adoption has to write to the API",
                        "on " + host + ", run `etcdctl compact "
                                + status(host, fleet).revision()
                                + "`, `etcdctl defrag --cluster --command-timeout=5m` and `etcdctl alarm disarm` in etcd's container, with the certificates in "
                                + PkiFiles.ETCD_FOLDER + ". Then plan again")));
    }
}
