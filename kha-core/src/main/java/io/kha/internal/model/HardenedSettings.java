package io.kha.internal.model;

import io.kha.Kubeadm;
import io.kha.Kubeadm.Component;
import java.util.Map;

/** What hardening adds to the settings of Kubernetes' programs. What the definition says itself stays. */
public final class HardenedSettings {
    public static final String POLICY_FLAG = "audit-policy-file";

    /** No bodies, which could have secrets. The probes and heartbeats that it leaves out would be most of the log. */
    private static final String AUDIT_POLICY = """
            apiVersion: audit.k8s.io/v1
            kind: Policy
            omitStages: [RequestReceived]
            rules:
              - level: None
                nonResourceURLs: ["/healthz*", "/livez*", "/readyz*", "/version"]
              - level: None
                users: ["system:apiserver", "system:kube-controller-manager", "system:kube-scheduler"]
                verbs: [get, update]
                resources: [{group: coordination.k8s.io, resources: [leases]}]
              - level: None
                userGroups: ["system:nodes"]
                verbs: [get, update]
                resources: [{group: coordination.k8s.io, resources: [leases]}]
              - level: Metadata
            """;

    private static final Map<String, String> APISERVER = Map.of(
            "profiling", "false",
            "audit-log-maxage", "30",
            "audit-log-maxbackup", "10",
            "audit-log-maxsize", "100",
            "service-account-extend-token-expiration", "false");

    private HardenedSettings() {}

    /** The definition's settings, with those of its hardening if it has one. */
    public static Kubeadm kubeadm(Draft draft) {
        var kubeadm = draft.kubeadm();
        var hardening = draft.hardening();
        if (hardening == null) {
            return kubeadm;
        }
        kubeadm = kubeadm.admissionConfig(PodSecurity.admissionConfig(draft, hardening));
        if (kubeadm.auditPolicy().isEmpty()
                && !kubeadm.extraArgs(Component.APISERVER).containsKey(POLICY_FLAG)) {
            kubeadm = kubeadm.auditPolicy(AUDIT_POLICY);
        }
        // kubeadm binds them to the loopback address by itself.
        var elected = draft.binaries() == null
                ? Map.of("profiling", "false")
                : Map.of("profiling", "false", "bind-address", loopback(draft));
        kubeadm = beneath(kubeadm, Component.APISERVER, APISERVER);
        kubeadm = beneath(kubeadm, Component.CONTROLLER_MANAGER, elected);
        return beneath(kubeadm, Component.SCHEDULER, elected);
    }

    /** The one that the programs' certificates have. */
    private static String loopback(Draft draft) {
        return draft.masters().stream().anyMatch(master -> master.address().contains(":")) ? "::1" : "127.0.0.1";
    }

    private static Kubeadm beneath(Kubeadm kubeadm, Component component, Map<String, String> flags) {
        return kubeadm.extraArgs(component, flags).extraArgs(component, kubeadm.extraArgs(component));
    }
}
