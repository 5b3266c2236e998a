package io.kha.internal.recipe.etcdmember;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Wording;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.state.Machine;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.semver4j.Semver;

/**
 * Decides whether a new etcd image can use a member's data: the minor version must be the same or the next (etcd.io, "Upgrading etcd
 * clusters"), and some upgrades need a minimum patch release. The version comes from the image's tag.
 */
public final class EtcdImage {

    private static final String EXAMPLE = "quay.io/coreos/etcd:v3.5.36";

    /** Images that do not start on arm64. Kubernetes' own etcd images of these versions do. */
    private static final Pattern OLD = Pattern.compile("quay\\.io/coreos/etcd:v3\\.[0-4]\\..*");

    private static final Pattern TAG =
            Pattern.compile("[^@]*:v?(\\d{1,4})\\.(\\d{1,4})(?:\\.(\\d{1,4}))?(?![^@]*/)[^@]*(@.*)?");

    /**
     * The minimum patch release before an upgrade to the next minor version. With older ones, removed members could come back, or the
     * new version did not start (etcd.io, "Upgrade etcd from v3.5 to v3.6", which first asked for 3.5.26, and "from v3.6 to v3.7").
     */
    private static final Map<String, Integer> MINIMUM_PATCHES = Map.of("3.5", 32, "3.6", 11);

    /** The same limits for messages. */
    static final String PATCH_RULES = "3.6 needs data of 3.5.32 or later, and 3.7 needs data of 3.6.11 or later";

    private EtcdImage() {}

    /** The reads for {@link #arm64Refusal}. */
    public static List<Read<?>> reads(Cluster cluster) {
        return old(cluster) ? List.of(Machine.READ) : List.of();
    }

    private static boolean old(Cluster cluster) {
        return Runtimes.runsEtcd(cluster)
                && OLD.matcher(Runtimes.etcdImage(cluster)).matches();
    }

    /** Refuses an etcd before 3.5 on arm64, where it exits at once unless a variable allows the experiment. */
    public static Optional<Decision> arm64Refusal(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        return old(cluster) && seen.get(Machine.READ).out().strip().equals("aarch64")
                ? Optional.of(Reported.refused(
                        fleet,
                        seen.host().name(),
                        "etcd up to 3.4 (" + Runtimes.etcdImage(cluster)
                                + ") does not start on arm64, the architecture of this host",
                        Remedies.of("use an image of etcd 3.5 for all members: ", Remedy.ETCD_IMAGE.of(EXAMPLE))))
                : Optional.empty();
    }

    /** Whether two images are the same except for the patch release. */
    public static boolean differOnlyInPatch(String one, String other) {
        return one.replaceFirst("\\.\\d+$", "").equals(other.replaceFirst("\\.\\d+$", ""));
    }

    /** The release that has to come between this one and the next minor version; empty if none has to. */
    public static Optional<String> needed(Semver old) {
        var minor = old.getMajor() + "." + old.getMinor();
        return Optional.ofNullable(MINIMUM_PATCHES.get(minor))
                .filter(patch -> old.getPatch() < patch)
                .map(patch -> minor + "." + patch);
    }

    /**
     * Refuses to replace an image by one that cannot use its data.
     *
     * @param down whether the member does not serve; then one step back is the way out, as for programs
     */
    static Optional<Decision> refusal(Host host, String was, String is, boolean down, Wording wording) {
        if (was.equals(is)) {
            return Optional.empty();
        }
        var then = version(was);
        var now = version(is);
        var has = "etcd runs with the image " + was + ", but the definition asks for " + is;
        if (then.isEmpty() || now.isEmpty() || !follows(then.get(), now.get(), down)) {
            return Optional.of(Decision.refused(
                    host.name(),
                    has
                            + ". The new tag must show the same or the next minor version, because other versions cannot use the data",
                    "keep the current image, or use one whose tag has the same or the next minor version: "
                            + Remedy.ETCD_IMAGE.mention(EXAMPLE).text(wording)));
        }
        return needed(then.get())
                .filter(_ -> now.get().getMinor() > then.get().getMinor())
                .map(needed -> Decision.refused(
                        host.name(),
                        has + ", which needs data of " + needed + " or later",
                        "first apply an image whose tag says " + needed + " or later, then this one"));
    }

    /** One step back is the way out if an etcd does not start. etcd itself refuses once all members have had the newer version. */
    static boolean follows(Semver old, Semver next, boolean down) {
        int step = next.getMinor() - old.getMinor();
        return next.getMajor() == old.getMajor() && step <= 1 && step >= (down ? -1 : 0);
    }

    /** The version in an image's tag, with the patch release 0 if the tag has none. */
    static Optional<Semver> version(String image) {
        return Optional.of(TAG.matcher(image))
                .filter(Matcher::matches)
                .map(tag -> Semver.create(
                        Integer.parseInt(tag.group(1)),
                        Integer.parseInt(tag.group(2)),
                        tag.group(3) == null ? 0 : Integer.parseInt(tag.group(3))));
    }
}
