package io.kha;

import java.util.Locale;

/** The gauges of {@link io.kha.Metrics}. Users' alert rules have their names, so none is renamed. */
enum MetricFamily {
    STATUS_TIMESTAMP_SECONDS("When kha has read the cluster."),
    STATUS_COMPLETE("Whether all hosts have answered, and all of the status could be read."),
    SIMULATED("Always 1; only if the hosts are simulated."),
    HOST_REACHABLE("Whether kha has reached the host."),
    HOST_OUT_FOR_REPAIR("Always 1; only for a host that is out for repair, which kha does not try to reach."),
    NODE_READY("Whether the host's node is Ready."),
    NODE_CORDONED("Whether the host's node is cordoned."),
    APISERVER_READY("Whether the master's own apiserver is ready."),
    KUBELET_VERSION("Always 1; the label has the version of the host's kubelet."),
    LEADERS("How many hosts lead the component, or hold the VIP."),
    ETCD_HEALTHY("Whether the member of etcd has a quorum."),
    ETCD_DATABASE_BYTES("The size of the member's database."),
    SNAPSHOT_TIMESTAMP_SECONDS("When the member's timer took its newest snapshot."),
    CERTIFICATE_END_TIMESTAMP_SECONDS("When the first certificate of the file expires."),
    DOWN("Whether the API does not serve."),
    DEGRADED("Whether the API serves, but something has failed or etcd has two members."),
    DIFFERS("Whether the cluster was seen to differ from its definition."),
    FAILURES_TOLERATED("How many more masters or etcd members can fail."),
    HEALTHY("Whether the state is HEALTHY."),
    UNKNOWN("Always 1, and only while the state is UNKNOWN. The label has the reason."),
    FINDINGS("How many findings the check has for the host."),
    PLAN_ERRORS("How many errors keep the definition from being applied."),
    PLAN_CHANGES("How many changes an apply would make."),
    PLAN_LOSSES("How many things an apply would destroy.");

    private final String help;

    MetricFamily(String help) {
        this.help = help;
    }

    String id() {
        return "kha_" + name().toLowerCase(Locale.ROOT);
    }

    String help() {
        return help;
    }
}
