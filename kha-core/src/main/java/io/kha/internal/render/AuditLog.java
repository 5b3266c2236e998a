package io.kha.internal.render;

import static io.kha.internal.util.JsonTrees.JSON;

import io.kha.Cluster;
import io.kha.Kubeadm;
import io.kha.transport.Content;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;

/** The apiservers' audit policy and log. */
public final class AuditLog {
    public static final String POLICIES = PkiFiles.FOLDER + "audit-policy-";
    private static final String PATH = "audit-log-path";
    private static final String LOG = "/var/log/kubernetes/audit/audit.log";

    private AuditLog() {}

    /** The policy as masters get it. JSON stays as it is, because another text would restart the apiservers that have it. */
    public static String policy(Cluster cluster) {
        var text = cluster.kubeadm().auditPolicy();
        return text.stripLeading().startsWith("{") && isJson(text) ? text : ControlPlaneFiles.withoutBraces(text);
    }

    private static boolean isJson(String text) {
        try {
            return JSON.reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .readTree(text)
                    .isObject();
        } catch (JacksonException _) {
            return false;
        }
    }

    /** Each policy has a file of its own, so an apiserver that restarts before its turn still finds the policy that it had. */
    public static Optional<String> policyPath(Cluster cluster) {
        return Optional.of(policy(cluster))
                .filter(policy -> !policy.isEmpty())
                .map(policy -> POLICIES + Content.of(policy).sha256().substring(0, 8) + ".yaml");
    }

    static Map<String, String> flags(Cluster cluster) {
        return policyPath(cluster)
                .map(path -> Map.of(
                        "audit-policy-file", path, PATH, LOG, "audit-log-maxsize", "100", "audit-log-maxbackup", "9"))
                .orElse(Map.of());
    }

    /** The folder of the log; empty without a policy, and for a log on standard output. */
    static Optional<String> folder(Cluster cluster) {
        return policyPath(cluster)
                .map(_ ->
                        cluster.kubeadm().extraArgs(Kubeadm.Component.APISERVER).getOrDefault(PATH, LOG))
                .filter(log -> log.lastIndexOf('/') > 0)
                .map(log -> log.substring(0, log.lastIndexOf('/')));
    }
}
