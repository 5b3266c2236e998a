package io.kha.internal.document;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kha.CertificateStatus;
import io.kha.ClusterStatus;
import io.kha.EtcdMemberStatus;
import io.kha.Health;
import io.kha.HostStatus;
import io.kha.Leader;

/** A status as JSON: the keys are the names of the accessors, times are text in UTC, and unknown values are null. */
public final class StatusDocument {
    private static final int FORMAT = 1;

    private StatusDocument() {}

    /** The document. */
    public static String write(ClusterStatus status) {
        var all = JsonNodeFactory.instance
                .objectNode()
                .put("format", FORMAT)
                .put("cluster", status.cluster())
                .put("at", status.at().toString());
        all.put("complete", status.complete())
                .put("apiVersion", status.apiVersion().orElse(null));
        write(status.health(), all.putObject("health"));
        var leaders = all.putObject("leaders");
        status.leaders().forEach(leader -> write(leader, leaders.putObject(leader.component())));
        var hosts = all.putArray("hosts");
        status.hosts().forEach(host -> write(host, hosts.addObject()));
        var otherNodes = all.putArray("otherNodes");
        status.otherNodes().forEach(host -> write(host, otherNodes.addObject()));
        var etcd = all.putArray("etcd");
        status.etcd().forEach(member -> write(member, etcd.addObject()));
        var certificates = all.putArray("certificates");
        status.certificates().forEach(certificate -> write(certificate, certificates.addObject()));
        var unfinished = all.putArray("unfinished");
        for (var work : status.unfinished()) {
            var json = unfinished.addObject().put("kind", work.kind()).put("what", work.what());
            texts(json.put("remedy", work.remedy()).putArray("hosts"), work.hosts());
        }
        texts(all.putArray("unknown"), status.unknown());
        return all.toPrettyString() + "\n";
    }

    /** A cluster's health alone. */
    public static String write(Health health) {
        var json = JsonNodeFactory.instance.objectNode();
        write(health, json);
        return json.toString();
    }

    static void write(Health health, ObjectNode json) {
        var failures = health.failuresTolerated();
        json.put("state", health.state().name())
                .put("failuresTolerated", failures.isPresent() ? Integer.valueOf(failures.getAsInt()) : null)
                .put("reason", health.reason())
                .put("differs", health.differs());
    }

    private static void texts(ArrayNode array, Iterable<String> texts) {
        texts.forEach(array::add);
    }

    private static void write(Leader leader, ObjectNode json) {
        json.put("known", leader.known());
        texts(json.putArray("hosts"), leader.hosts());
        json.put("since", leader.since().map(Object::toString).orElse(null)).put("reason", leader.reason());
        json.put(
                "changes",
                leader.changes().isPresent() ? Integer.valueOf(leader.changes().getAsInt()) : null);
    }

    private static void write(HostStatus host, ObjectNode json) {
        json.put("name", host.name()).put("address", host.address());
        texts(json.putArray("roles"), host.roles());
        json.put("reachable", host.reachable())
                .put("unreachableReason", host.unreachableReason())
                .put("os", host.os().orElse(null))
                .put("node", host.node().orElse(null))
                .put("ready", host.ready().orElse(null))
                .put("cordoned", host.cordoned().orElse(null))
                .put("kubelet", host.kubelet().orElse(null))
                .put("runtime", host.runtime().orElse(null))
                .put("apiserver", host.apiserver().orElse(null))
                .put("apiserverVersion", host.apiserverVersion().orElse(null));
        if (host.outForRepair()) {
            json.put("outForRepair", true);
        }
        if (host.leaving()) {
            json.put("leaving", true);
        }
        if (host.holdsVersion()) {
            json.put("holdsVersion", true);
        }
        if (!host.pressure().isEmpty()) {
            texts(json.putArray("pressure"), host.pressure());
        }
    }

    private static void write(EtcdMemberStatus member, ObjectNode json) {
        json.put("name", member.name())
                .put("healthy", member.healthy().orElse(null))
                .put("leader", member.leader().orElse(null))
                .put("learner", member.learner().orElse(null))
                .put("version", member.version().orElse(null))
                .put("size", member.size().isPresent() ? (Long) member.size().getAsLong() : null);
        texts(json.putArray("alarms"), member.alarms());
        member.snapshot().ifPresent(taken -> json.put("snapshot", taken.toString()));
    }

    private static void write(CertificateStatus certificate, ObjectNode json) {
        json.put("host", certificate.host())
                .put("file", certificate.file())
                .put("subject", certificate.subject())
                .put("issuer", certificate.issuer())
                .put("end", certificate.end().toString());
    }
}
