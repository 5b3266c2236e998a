package io.kha.internal.recipe.etcdmember;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Downloads;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.releases.Architecture;
import io.kha.internal.releases.Artifact;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.releases.ReleaseFile;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The downloaded etcd that members keep: an earlier kha's choice, so that a new kha alone restarts no member. */
public final class EarlierEtcd {
    private static final Read.Command ASK = Read.command(EtcdProgram.path("etcd", true), "--version");
    private static final Pattern TOLD = Pattern.compile("(?m)^etcd Version: (\\S+)");

    private EarlierEtcd() {}

    /** Whether the members decide which etcd is downloaded. A bundle has only one. */
    public static boolean applies(Cluster cluster) {
        return Artifacts.of(cluster).contains(Artifact.ETCD)
                && cluster.downloads().flatMap(Downloads::bundle).isEmpty()
                && !ReleaseFile.of(cluster, Artifact.ETCD, Architecture.AMD64)
                        .earlier()
                        .isEmpty();
    }

    /** What the other methods read of a member. */
    public static List<Read<?>> reads(Cluster cluster) {
        return applies(cluster) ? List.of(ASK) : List.of();
    }

    /** The default's file, or the earlier one that all members with an etcd have. New members get that too. */
    public static ReleaseFile file(Fleet fleet, Architecture architecture) {
        var installed = fleet.answering(fleet.cluster().etcdMembers()).stream()
                .flatMap(member -> Known.asked(() -> fleet.seen(member).get(ASK).out()).stream())
                .flatMap(said -> TOLD.matcher(said).results())
                .map(told -> told.group(1))
                .distinct()
                .toList();
        return ReleaseFile.of(fleet.cluster(), Artifact.ETCD, architecture)
                .orEarlier(file -> installed.equals(List.of(file.version())));
    }

    public static Optional<Diagnostic> warning(Fleet fleet) {
        var cluster = fleet.cluster();
        var has = file(fleet, Architecture.AMD64).version();
        var wanted = Artifact.ETCD.version(cluster.kubernetes());
        return has.equals(wanted)
                ? Optional.empty()
                : Optional.of(Reported.warning(
                        fleet,
                        "downloads.versions",
                        "etcd " + has + " from an earlier version of kha stays installed, although kha now defaults to "
                                + wanted,
                        Remedies.of(
                                        "set ",
                                        Remedy.DOWNLOAD_VERSION.of("etcd", wanted),
                                        ", which restarts one member after the other")
                                .or(
                                        "or set ",
                                        Remedy.DOWNLOAD_VERSION.of("etcd", has).as(has + " to keep it"))));
    }
}
