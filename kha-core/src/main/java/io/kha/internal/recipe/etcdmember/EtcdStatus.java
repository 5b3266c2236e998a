package io.kha.internal.recipe.etcdmember;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.util.JsonTrees;
import io.kha.transport.CommandAnswer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.semver4j.Semver;
import tools.jackson.databind.JsonNode;

/**
 * A member's status, from {@code etcdctl endpoint status -w json}.
 *
 * @param cluster the ID of its etcd; empty if unknown
 * @param member the member's ID
 * @param leader the leader's ID; empty if there is none or it is unknown
 * @param version of etcd, such as {@code 3.5.30}
 * @param storage the version of the data, which follows the oldest member during an upgrade; before 3.6, that of the member
 * @param size of the database in bytes; 0 if unknown
 * @param used how many of these bytes hold data; 0 if unknown, as before etcd 3.4
 * @param revision the newest revision of the data; empty if unknown
 * @param full IDs of members whose database has reached its quota
 * @param corrupt IDs of members whose data differ from the other members
 */
public record EtcdStatus(
        String cluster,
        String member,
        String leader,
        String version,
        String storage,
        long size,
        long used,
        String revision,
        Set<String> full,
        Set<String> corrupt,
        boolean learner) {
    /** From 3.7 on, the number of blanks differs from build to build. */
    private static final Pattern ALARM = Pattern.compile("memberID:\\s*(\\d+)\\s+alarm:\\s*(\\w+)");

    public EtcdStatus {
        full = Set.copyOf(full);
        corrupt = Set.copyOf(corrupt);
    }

    public static EtcdStatus of(CommandAnswer answer) {
        var status = JsonTrees.orMissing(answer.out()).path(0).path("Status");
        var leader = asText(status.path("leader"));
        return new EtcdStatus(
                asText(status.at("/header/cluster_id")),
                asText(status.at("/header/member_id")),
                leader.equals("0") ? "" : leader,
                asText(status.path("version")),
                asText(status.path("storageVersion"), asText(status.path("version"))),
                status.path("dbSize").asLong(0),
                status.path("dbSizeInUse").asLong(0),
                asText(status.at("/header/revision")),
                alarmed(status, "NOSPACE"),
                alarmed(status, "CORRUPT"),
                status.path("isLearner").asBoolean(false));
    }

    /** The version; empty if the member has not answered. */
    public Optional<Semver> release() {
        return Optional.ofNullable(Semver.parse(version));
    }

    private static Set<String> alarmed(JsonNode status, String kind) {
        var members = new TreeSet<String>();
        for (var error : status.path("errors").isArray() ? status.path("errors") : List.<JsonNode>of()) {
            ALARM.matcher(asText(error))
                    .results()
                    .filter(alarm -> alarm.group(2).equals(kind))
                    .forEach(alarm -> members.add(alarm.group(1)));
        }
        return members;
    }
}
