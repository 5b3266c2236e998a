package io.kha.internal.recipe.runtime;

import io.kha.Downloads;
import io.kha.Version;
import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.releases.Artifact;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.Optional;
import java.util.Set;

/** These releases of runc mask folders with a tmpfs of one inode, which Ubuntu's kernel 5.4 refuses (opencontainers/runc, issue 5348). */
final class RuncOnKernel {
    static final Read.Command KERNEL = Read.command("uname", "-r");

    private static final Set<String> AFFECTED = Set.of("1.3.6", "1.3.7", "1.4.3", "1.5.0");

    private RuncOnKernel() {}

    private static boolean fails(Version runc, Seen seen) {
        return AFFECTED.contains(runc.toString())
                && Distribution.of(seen).ids().contains("ubuntu")
                && seen.get(KERNEL).out().startsWith("5.4.");
    }

    /** Whether the runc that a host has from kha starts no container there. */
    static boolean failsNow(Seen seen) {
        return sent(seen).filter(has -> fails(has, seen)).isPresent();
    }

    private static Optional<Version> sent(Seen seen) {
        var sent = SentPrograms.of(seen);
        return sent.differing(RuntimeProject.RUNC, seen).isEmpty()
                ? sent.version(RuntimeProject.RUNC, seen)
                : Optional.empty();
    }

    /** Refuses a host that would get or keep such a runc. */
    static Optional<Decision> refusal(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var runc = ContainerdNeed.of(seen, cluster).contains(RuntimeProject.RUNC)
                ? Optional.of(RuntimeProject.RUNC.atHand(fleet))
                : sent(seen);
        return runc.filter(version -> fails(version, seen))
                .map(version -> Reported.refused(
                        fleet,
                        seen.host().name(),
                        "runc " + version + " starts no container on Ubuntu's kernel 5.4",
                        Remedies.of(
                                        "set ",
                                        Remedy.DOWNLOAD_VERSION.of("runc", Artifact.RUNC.version(cluster.kubernetes())),
                                        cluster.downloads()
                                                        .flatMap(Downloads::bundle)
                                                        .isPresent()
                                                ? " and write a new bundle"
                                                : "")
                                .or("or boot a newer kernel, such as that of the package linux-generic-hwe-20.04")));
    }
}
