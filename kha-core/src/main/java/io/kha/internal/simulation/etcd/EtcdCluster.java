package io.kha.internal.simulation.etcd;

import io.kha.internal.simulation.objects.ApiObjects;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** An etcd with its members and what Kubernetes keeps in it. Guarded by the fleet's lock. */
public final class EtcdCluster {
    public final long id;
    public final Map<Long, EtcdMember> members = new LinkedHashMap<>();

    /** Former members, whose logs are still on their disks. */
    final Map<Long, EtcdMember> removed = new LinkedHashMap<>();

    public final ApiObjects objects = new ApiObjects(this::isFull);

    /** The alarms that members have raised, by their IDs: {@code NOSPACE} or {@code CORRUPT}. They last until they are disarmed. */
    public final Map<Long, String> alarms = new LinkedHashMap<>();

    /** The keys that were written with etcdctl or by flanneld. */
    public final Map<String, String> keys = new TreeMap<>();

    /** The bytes of the newest revisions, and of the earlier ones, which a compaction drops. */
    public long liveBytes = EtcdSpace.EMPTY;

    public long historyBytes;

    /** Whether a member has served the API v2. */
    boolean v2Keys;

    /** Until when a member that starts would replay v2 requests of etcd 3.5 or older. */
    public Instant v2RequestsUntil = Instant.MIN;

    private long leader;
    private int term = 1;

    EtcdCluster(long id) {
        this.id = id;
    }

    boolean isFull() {
        return alarms.containsValue("NOSPACE");
    }

    public long voters() {
        return members.values().stream().filter(m -> !m.learner).count();
    }

    long quorum() {
        return voters() / 2 + 1;
    }

    @Nullable
    public EtcdMember byPeer(String url) {
        return members.values().stream()
                .filter(m -> m.peerUrl.equals(url))
                .findFirst()
                .orElse(null);
    }

    int term() {
        return term;
    }

    /** The member that leads among those that run: who led, as long as it runs. 0 for none. */
    public long leader(Predicate<EtcdMember> runs) {
        var old = members.get(leader);
        if (old == null || !runs.test(old)) {
            leader = members.values().stream()
                    .filter(m -> !m.learner && runs.test(m))
                    .findFirst()
                    .map(m -> m.id)
                    .orElse(0L);
            term++;
        }
        return leader;
    }
}
