package io.kha.internal.recipe.etcdmember;

import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.render.EtcdArguments;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.render.Templates;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * etcd 3.6 can lose a change of members. It saves a raft snapshot in the middle of replaying its WAL if that is long, or has an earlier
 * cluster version: 3.5, or the 3.0 of a cluster that formed before all members ran. That snapshot has the voters of its index, but today's
 * member list, so the next replay rejects all later changes as done. A recent snapshot past those versions prevents that. 3.7 rejects none.
 */
public final class RaftSnapshot {
    private static final List<String> CURL = List.of(
            "curl",
            "--disable",
            "--cacert",
            CaFiles.ETCD.certificate(),
            "--cert",
            PkiFiles.ETCD_SERVER + PkiFiles.CERTIFICATE,
            "--key",
            PkiFiles.ETCD_SERVER + PkiFiles.KEY);

    private RaftSnapshot() {}

    /** Sees to it that a replay by 3.6 leaves no snapshot before a change of members as the newest. The member has to run. */
    public static Op afterChanges(EtcdMember member) {
        var cluster = member.cluster();
        var count = Optional.ofNullable(cluster.etcd().extraArgs().get("snapshot-count"))
                .filter(value -> value.matches("[1-9][0-9]*"))
                .orElse("10000");
        var url = Etcdctl.url(EtcdMember.loopback(member.host()), cluster);
        return HostScript.of("etcd-raft-snapshot", member.data(), count, url)
                .defining("etcdctl", member.local())
                .defining("curl_etcd", EtcdArguments.isPlain(cluster) ? CURL.subList(0, 2) : CURL)
                .detached(Duration.ofMinutes(30), Map.of());
    }

    /** The same for an external member, if the definition's image or binary, or the members' package, is 3.6. */
    public static List<Op> ifWanted36(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var given = Runtimes.runsEtcd(cluster) || fleet.inventory().programs().containsKey("etcd");
        if (cluster.etcd().isStacked()) {
            return List.of();
        }
        // A plan cannot know the package that a new member will get.
        var asked = given
                ? Optional.of(seen)
                : fleet.answering(cluster.etcdMembers()).stream()
                        .map(fleet::seen)
                        .filter(member -> member.file(Notes.ETCD_FORMED).exists())
                        .findFirst();
        return asked.flatMap(member -> EtcdVersions.wanted(member, fleet)).filter(next -> next.getMinor() == 6).stream()
                .map(_ -> afterChanges(EtcdMember.of(seen.host(), fleet)))
                .toList();
    }

    public static Read.Command votersRead(EtcdMember member) {
        return Read.passing("bash", "-c", Templates.text("etcd-voters"), "etcd-voters", member.data());
    }

    /** How raft's voters differ from the member list in the newest snapshot of a member of 3.6. In 3.7 they may differ without harm. */
    public static Optional<String> wrongVoters(EtcdMember member, EtcdStatus status, Seen seen) {
        var told = voters(member, status, seen)
                .filter(CommandAnswer::ok)
                .map(CommandAnswer::out)
                .orElse("");
        var raft = ids("raft ", told);
        var listed = ids("listed ", told);
        return listed.isEmpty() || raft.equals(listed)
                ? Optional.empty()
                : Optional.of("the etcd member's raft snapshot has the voters " + raft + ", but its member list has "
                        + listed);
    }

    /** Whether the voters should be compared, but the snapshot could not be read. */
    public static boolean isUnreadable(EtcdMember member, EtcdStatus status, Seen seen) {
        return voters(member, status, seen).filter(answer -> !answer.ok()).isPresent();
    }

    private static Optional<CommandAnswer> voters(EtcdMember member, EtcdStatus status, Seen seen) {
        return status.version().startsWith("3.6.") ? Optional.of(seen.get(votersRead(member))) : Optional.empty();
    }

    private static SortedSet<String> ids(String prefix, String told) {
        return told.lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
