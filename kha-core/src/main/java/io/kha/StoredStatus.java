package io.kha;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** A {@link ClusterStatus} in the JSON of any version of kha. Keys that the first version lacked are optional. */
record StoredStatus(
        String cluster,
        Instant at,
        Optional<Health> health,
        Map<String, StoredLeader> leaders,
        List<HostStatus> hosts,
        List<HostStatus> otherNodes,
        List<EtcdMemberStatus> etcd,
        List<CertificateStatus> certificates,
        @OptionalKey List<UnfinishedWork> unfinished,
        List<String> unknown,
        Optional<List<Diagnostic>> diagnostics,
        Optional<Instant> endOfLife) {
    static final int FORMAT = 1;

    private static final List<String> LEADERS =
            List.of(Leader.CONTROLLER_MANAGER, Leader.SCHEDULER, Leader.ETCD, Leader.VIP);
    private static final Health UNRECORDED = new Health(
            Health.State.UNKNOWN, OptionalInt.empty(), "the version of kha that stored this did not record it", false);

    private record Header(int format) {}

    private record StoredLeader(
            boolean known, List<String> hosts, Optional<Instant> since, String reason, OptionalInt changes) {
        Leader of(String component) {
            return new Leader(component, known, hosts, since, reason, changes);
        }
    }

    static ClusterStatus read(StoredJson json) {
        if (json.as(Header.class).format() != FORMAT) {
            throw json.wrong("/format", "is not " + FORMAT + ", so this is another kind of document");
        }
        var stored = json.as(StoredStatus.class);
        for (int i = 0; i < stored.certificates.size(); i++) {
            if (isDamaged(stored.certificates.get(i))) {
                throw json.wrong("/certificates/" + i + "/pem", "is not a certificate in PEM");
            }
        }
        return stored.status();
    }

    private static boolean isDamaged(CertificateStatus stored) {
        try {
            stored.certificate();
            return false;
        } catch (IllegalStateException _) { // its cause may quote the text
            return stored.pem().isPresent();
        }
    }

    private ClusterStatus status() {
        // Databases reorder the keys of an object.
        var inOrder = Stream.concat(LEADERS.stream(), leaders.keySet().stream())
                .distinct()
                .flatMap(component -> Stream.ofNullable(leaders.get(component)).map(it -> it.of(component)))
                .toList();
        var warnings = unfinished.stream()
                .map(it -> Diagnostic.warning(it.kind(), it.what(), it.remedy())
                        .withCode(ErrorCode.UNFINISHED_WORK)
                        .withHosts(it.hosts()))
                .toList();
        return new ClusterStatus(
                cluster,
                at,
                health.orElse(UNRECORDED),
                inOrder,
                hosts,
                otherNodes,
                etcd,
                certificates,
                unfinished,
                unknown,
                diagnostics.orElse(warnings),
                endOfLife);
    }
}
