package io.kha.internal.recipe.etcd;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Version;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdProgram;
import io.kha.internal.recipe.etcdmember.EtcdQuestion;
import io.kha.internal.recipe.etcdmember.EtcdVersions;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.recipe.etcdmember.StackedFlags;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.EtcdArguments;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Asks etcd about the definition's flags before a member gets them, or gets another etcd. The plan tells if that etcd is on the host, or if
 * its version is known to lack a flag. Otherwise the apply does, before the first member restarts and the first node is drained.
 */
public final class EtcdFlagsKnown extends NamedStep {
    public EtcdFlagsKnown() {
        super(StepId.ETCD_FLAGS, "etcd accepts its flags");
    }

    public static List<Host> hosts(Cluster cluster) {
        return EtcdArguments.further(cluster).isEmpty() ? List.of() : cluster.etcdMembers();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return scope.cluster().etcd().isStacked()
                ? Lists.concat(Pending.versionReads(), StackedFlags.READS, FullEtcd.reads(scope))
                : new EtcdProgram().reads(scope);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (cluster.etcd().isStacked()) {
            return stacked(seen, fleet);
        }
        if (EtcdMember.of(seen.host(), fleet).configured(seen)) {
            return Decision.satisfied();
        }
        return removed(seen, fleet)
                .orElseGet(() -> Runtimes.runsEtcd(cluster) ? image(seen, fleet) : program(seen, fleet));
    }

    private static Decision program(Seen seen, Fleet fleet) {
        var path = EtcdProgram.path("etcd", fleet.inventory().programs().containsKey("etcd"));
        var question = EtcdQuestion.ofProgram(fleet.cluster(), List.of(path));
        var now = fleet.advisory();
        if (EtcdProgram.installsEtcd(now.seen(seen.host()), now)) {
            throw new UnknownRead(seen.host(), question.read(), UnknownRead.Why.UNSETTLED);
        }
        return question.refusal(seen).orElseGet(Decision::satisfied);
    }

    private static Decision image(Seen seen, Fleet fleet) {
        var question = EtcdQuestion.ofImage(seen, fleet);
        return question.lacksImage(seen)
                ? Decision.change("etcd's image is not on the host yet", question.pull())
                : question.refusal(seen).orElseGet(Decision::satisfied);
    }

    /** All masters have the same image, so the one that is made or upgraded first asks it. */
    private static Decision stacked(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var existing = ControlPlane.existing(fleet);
        var otherImage = existing.or(() -> ControlPlane.firstMaster(fleet)).equals(Optional.of(seen.host()))
                && (existing.isEmpty()
                        || Pending.manifestVersion(seen, cluster)
                                .filter(old -> Version.parse(old).minor()
                                        != cluster.kubernetes().minor())
                                .isPresent());
        var otherFlags = FullEtcd.hasStaticPod(seen)
                && StackedFlags.changes(seen, fleet).keySet().stream()
                        .anyMatch(cluster.etcd().extraArgs()::containsKey);
        return (otherImage || otherFlags ? removed(seen, fleet) : Optional.<Decision>empty())
                .or(() -> otherFlags ? running(seen, fleet) : Optional.empty())
                // While the kubelet uses Docker, containerd pulls nothing for it.
                .orElseGet(() -> otherImage && !Pending.moveToContainerd(seen, cluster)
                        ? image(seen, fleet)
                        : Decision.satisfied());
    }

    private static Optional<Decision> running(Seen seen, Fleet fleet) {
        return EtcdQuestion.ofStaticPod(fleet.cluster())
                .refusal(seen)
                .map(refusal -> refusal instanceof Decision.Refused r && Pending.upgrade(fleet)
                        ? Decision.refused(
                                r.why().where(),
                                r.why().what(),
                                "upgrade first, and add flags that only the new etcd version knows in a later apply")
                        : refusal);
    }

    /** Refuses flags that etcd is known to have dropped, or that collide with kubeadm's. */
    private static Optional<Decision> removed(Seen seen, Fleet fleet) {
        var flags = EtcdArguments.further(fleet.cluster());
        var stacked = fleet.cluster().etcd().isStacked();
        return EtcdVersions.wanted(seen, fleet).flatMap(version -> {
            var gone = flags.keySet().stream()
                    .filter(flag -> isGone(flag, version.getMinor(), flags, stacked))
                    .toList();
            return gone.isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            Reported.refused(
                                    fleet,
                                    "etcd",
                                    (stacked ? "kubeadm's etcd 3." : "etcd 3.") + version.getMinor()
                                            + " does not start with these flags",
                                    String.join(", ", gone),
                                    Remedies.of(
                                            fleet.cluster()
                                                            .etcd()
                                                            .extraArgs()
                                                            .keySet()
                                                            .containsAll(gone)
                                                    ? KeyEdits.removeAll(
                                                            "them from etcd's extraArgs. After the upgrade, add the new forms that `etcd --help` lists",
                                                            gone.stream()
                                                                    .map("extraArgs."::concat)
                                                                    .toArray(String[]::new))
                                                    : "a flanneld before 0.18 needs enable-v2: use etcd 3.5, or a later flanneld")));
        });
    }

    /** Whether a plan would refuse this flag of a stacked etcd. */
    public static boolean refuses(String flag, Cluster cluster) {
        return isGone(
                flag, StackedEtcd.version(cluster).getMinor(), cluster.etcd().extraArgs(), true);
    }

    /** Knows etcd up to 3.7. A later one is only asked. */
    private static boolean isGone(String flag, int minor, Map<String, String> flags, boolean stacked) {
        return minor <= 7
                && switch (flag) {
                    case "enable-v2", "experimental-enable-v2v3" -> minor >= 6;
                    // With 3.6 kubeadm sets the new forms of these two, and etcd takes only one form.
                    case "experimental-watch-progress-notify-interval" -> minor >= (stacked ? 6 : 7);
                    case "experimental-initial-corrupt-check" ->
                        minor >= (stacked && !flags.containsKey("feature-gates") ? 6 : 7);
                    default ->
                        (minor >= 6 && flag.matches("proxy(-.*)?")) || (minor >= 7 && flag.startsWith("experimental-"));
                };
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return unknown.why() == UnknownRead.Why.UNSETTLED ? Decision.satisfied() : super.bound(seen, fleet, unknown);
    }
}
