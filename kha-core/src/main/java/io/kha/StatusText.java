package io.kha;

import io.kha.internal.util.Lists;
import io.kha.internal.util.TextTable;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A status as tables for people. Unknown values are question marks. */
final class StatusText {
    private static final String UNKNOWN = "?";
    private static final Duration SOON = Duration.ofDays(30);
    private static final int CERTIFICATES = 5; // shown at most
    private static final String SELF_RENEWING = "/kubelet-client-current.pem";
    private static final DateTimeFormatter DAY =
            DateTimeFormatter.ofPattern("yyyy-MM-dd", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private StatusText() {}

    /** The whole text. */
    static String of(ClusterStatus status) {
        var text = new StringBuilder(head(status)).append('\n');
        if (status.health().state() != Health.State.DOWN
                || status.leaders().stream().anyMatch(it -> !it.hosts().isEmpty())) { // an outage should fit one screen
            text.append('\n').append(leaders(status.leaders()));
        }
        text.append('\n').append(hosts(status.hosts(), status.apiVersion()));
        Lists.grouped(status.otherNodes(), node -> node.leaving() ? "leaving" : "not in the definition")
                .forEach((what, nodes) ->
                        text.append("\nNodes that are " + what + ":\n").append(hosts(nodes, status.apiVersion())));
        text.append('\n').append(etcd(status.etcd(), status.at()));
        if (!status.certificates().isEmpty()) {
            text.append('\n').append(certificates(status.certificates(), status.at()));
        }
        if (status.health().state() != Health.State.DOWN) {
            status.endOfLife().ifPresent(day -> text.append("\nEnd of life:\n").append(endOfLife(status, day)));
            status.diagnostics().stream()
                    .filter(it -> it.code().equals(ErrorCode.OUTDATED_DEFAULTS))
                    .forEach(it ->
                            text.append("\nDefaults:\n").append(TextTable.wrapped(it.what() + ": " + it.remedy())));
        }
        if (!status.unfinished().isEmpty()) {
            text.append("\nUnfinished:\n");
            status.unfinished().forEach(work -> text.append(TextTable.wrapped(work.toString())));
        }
        if (!status.unknown().isEmpty()) {
            text.append("\nUnknown:\n");
            status.unknown().forEach(what -> text.append(TextTable.wrapped(what)));
        }
        return text.toString().stripTrailing();
    }

    private static String endOfLife(ClusterStatus status, Instant day) {
        return TextTable.wrapped(
                "Kubernetes " + status.apiVersion().orElse(UNKNOWN) + " reached its end of life on " + DAY.format(day)
                        + ", and gets no more security fixes. Upgrade the cluster to a supported minor version.");
    }

    private static String host(Leader leader) {
        return leader.known() && leader.hosts().isEmpty() ? "nobody" : leader.toString();
    }

    /** A state that is not healthy comes first. Otherwise the summary does, which scripts may read. */
    private static String head(ClusterStatus status) {
        var health = TextTable.wrapped(status.health().toString()).strip();
        return status.health().state() != Health.State.HEALTHY
                ? health + "\n" + summary(status)
                : summary(status) + "\n" + health;
    }

    private static String summary(ClusterStatus status) {
        var hosts = status.hosts();
        var nodes = hosts.stream().filter(host -> !etcdOnly(host)).toList();
        var ready = nodes.stream().filter(host -> host.ready().orElse(false)).count();
        var out = hosts.stream().filter(HostStatus::outForRepair).count();
        var known = nodes.stream().anyMatch(host -> host.ready().isPresent());
        return status.cluster() + ": "
                + hosts.stream().filter(HostStatus::reachable).count() + " of " + hosts.size() + " hosts reachable, "
                + (out == 0 ? "" : out + " out for repair, ")
                + (known ? ready + " of " + nodes.size() + " nodes Ready" : "nodes unknown")
                + status.apiVersion().map(version -> ", Kubernetes " + version).orElse("");
    }

    private static boolean etcdOnly(HostStatus host) {
        return host.roles().equals(List.of("etcd"));
    }

    private static String leaders(List<Leader> leaders) {
        var table = new TextTable().row("LEADER", "HOST", "SINCE", "CHANGES");
        for (var leader : leaders) {
            table.row(
                    leader.component(),
                    leader.known() ? host(leader) : UNKNOWN,
                    leader.since().map(MINUTE::format).orElse("-"),
                    leader.changes().isPresent()
                            ? String.valueOf(leader.changes().getAsInt())
                            : "-");
            if (!leader.reason().isEmpty()) {
                table.note(leader.reason());
            }
        }
        return table.toString();
    }

    private static String hosts(List<HostStatus> hosts, Optional<String> apiVersion) {
        var table = new TextTable().row("HOST", "ROLE", "NODE", "KUBELET", "RUNTIME", "OS");
        var earlier = "";
        for (var host : hosts) {
            table.row(
                    host.name(),
                    host.roles().stream().findFirst().orElse("-"),
                    node(host),
                    ofNode(host, host.kubelet().map(version -> version.replaceFirst("^v", ""))),
                    ofNode(host, host.runtime().map(StatusText::runtime)),
                    host.os().map(StatusText::os).orElse(UNKNOWN));
            if (host.outForRepair()) {
                table.note("out for repair");
            } else if (!host.reachable()) {
                table.note("unreachable: "
                        + (host.unreachableReason().equals(earlier) ? "as above" : host.unreachableReason()));
                earlier = host.unreachableReason();
            }
            if (host.cordoned().orElse(false)) {
                table.note("cordoned");
            }
            if (host.holdsVersion()) {
                table.note("held at its version");
            }
            if (!host.pressure().isEmpty()) {
                table.note("evicts pods: " + String.join(", ", host.pressure()));
            }
            if (!host.apiserver().orElse(true)) {
                table.note("the apiserver is not ready");
            }
            host.apiserverVersion()
                    .filter(version -> !apiVersion.equals(Optional.of(version)))
                    .ifPresent(version -> table.note("the apiserver has version " + version));
        }
        return table.toString();
    }

    private static String node(HostStatus host) {
        if (etcdOnly(host)) {
            return "-";
        }
        return host.ready()
                .map(ready -> host.node().isEmpty() ? "none" : ready ? "Ready" : "NotReady")
                .orElse(UNKNOWN);
    }

    /** A value that only nodes have. */
    private static String ofNode(HostStatus host, Optional<String> value) {
        return value.orElse(etcdOnly(host) || host.ready().isPresent() ? "-" : UNKNOWN);
    }

    /** {@code containerd 2.1.9} for {@code containerd://2.1.9+unknown}. */
    private static String runtime(String runtime) {
        return runtime.replaceFirst("://", " ").replaceFirst("(\\d)[^0-9.].*$", "$1");
    }

    /** {@code Debian 13} for {@code Debian GNU/Linux 13 (trixie)}. */
    private static String os(String os) {
        return os.replace(" GNU/Linux", "").replaceFirst(" \\([^)]*\\)$", "");
    }

    private static String etcd(List<EtcdMemberStatus> members, Instant at) {
        var table = new TextTable().row("ETCD", "STATE", "VERSION", "DATABASE");
        for (var member : members) {
            var missing = member.healthy().orElse(true) ? UNKNOWN : "-"; // a stopped member has no version to know
            table.row(
                    member.name(),
                    state(member),
                    member.version().orElse(missing),
                    member.size().isPresent() ? size(member.size().getAsLong()) : missing);
            if (!member.alarms().isEmpty()) {
                table.note("alarm: " + String.join(", ", member.alarms()));
            }
            member.snapshot()
                    .ifPresent(taken -> table.note("newest snapshot: " + MINUTE.format(taken) + ", "
                            + Math.max(0, Duration.between(taken, at).toMinutes()) + " min old"));
        }
        return table.toString();
    }

    private static String state(EtcdMemberStatus member) {
        var health = member.healthy()
                .map(healthy -> healthy ? "healthy" : "not healthy")
                .orElse(UNKNOWN);
        return health
                + (member.leader().orElse(false) ? ", leader" : "")
                + (member.learner().orElse(false) ? ", learner" : "");
    }

    private static String size(long bytes) {
        long kib = bytes / 1024;
        return kib < 1024 ? kib + " KiB" : String.format(Locale.ROOT, "%.1f MiB", kib / 1024.0);
    }

    /**
     * The certificates that expire within 30 days, or else the first that somebody must renew. A kubelet renews its own before it is that
     * close to expiring.
     */
    private static String certificates(List<CertificateStatus> all, Instant now) {
        var soon = all.stream()
                .filter(certificate -> certificate.end().isBefore(now.plus(SOON)))
                .toList();
        var first = all.stream()
                .filter(certificate -> !certificate.file().endsWith(SELF_RENEWING))
                .findFirst()
                .orElse(all.getFirst());
        var shown = soon.isEmpty() ? List.of(first) : soon.subList(0, Math.min(soon.size(), CERTIFICATES));
        var table = new TextTable().row("EXPIRES", "HOST", "CERTIFICATE");
        for (var certificate : shown) {
            table.row(
                    DAY.format(certificate.end()) + (certificate.end().isAfter(now) ? "" : " EXPIRED"),
                    certificate.host(),
                    certificate.file());
        }
        if (all.size() > shown.size()) {
            table.note(all.size() - shown.size() + " more expire later"
                    + (all.indexOf(shown.getFirst()) > 0 ? " or are renewed by their kubelets" : "")
                    + (soon.size() > shown.size()
                            ? ", " + (soon.size() - shown.size()) + " of them within 30 days"
                            : ""));
        }
        return table.toString();
    }
}
