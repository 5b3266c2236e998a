package io.kha;

import io.kha.internal.util.Shown;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The state of an etcd member, as the members report it. An unknown value is empty.
 *
 * @param name the name of the member's host; for a member that is not in the definition, its name in etcd
 * @param healthy whether the member has a quorum
 * @param leader whether the member is etcd's leader
 * @param learner whether the member is a learner, which has no vote yet
 * @param version the version of etcd, such as {@code 3.5.30}
 * @param size the size of the member's database in bytes
 * @param alarms the member's alarms by etcd's names, such as {@code NOSPACE}. Empty also if no member answered
 * @param snapshot when the member's timer took its newest snapshot. Empty also if it has taken none yet, or scheduled snapshots are off
 */
public record EtcdMemberStatus(
        String name,
        Optional<Boolean> healthy,
        Optional<Boolean> leader,
        Optional<Boolean> learner,
        Optional<String> version,
        OptionalLong size,
        List<String> alarms,
        @OptionalKey Optional<Instant> snapshot)
        implements JsonDocument {
    public EtcdMemberStatus {
        name = Shown.visible(name);
        version = version.map(Shown::visible);
        alarms = Shown.allVisible(alarms);
    }

    /** Returns the name and the state, such as {@code master-1: healthy}. */
    @Override
    public String toString() {
        return name + ": " + healthy.map(it -> it ? "healthy" : "not healthy").orElse("unknown");
    }
}
