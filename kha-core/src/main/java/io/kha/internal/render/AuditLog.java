package io.kha.internal.render;

import static io.kha.internal.util.JsonTrees.JSON;

import io.kha.Cluster;
import io.kha.ConfigFile;
import io.kha.Kubeadm;
import io.kha.internal.util.Fingerprints;
import io.kha.internal.util.TextDigest;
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
                .map(TextDigest::of)
                .map(sha256 ->
                        ContentNames.chosen(cluster, path(Fingerprints.of(sha256, cluster.name())), path(sha256)));
    }

    private static String path(String digest) {
        return POLICIES + digest.substring(0, 8) + ".yaml";
    }

    /** Only root reads the policy, unless an earlier release has written it, or a patch runs the apiserver as another user. */
    static ConfigFile file(Cluster cluster) {
        var text = policy(cluster);
        boolean readable = policyPath(cluster).equals(Optional.of(path(TextDigest.of(text))))
                || Patches.texts(cluster, "kube-apiserver").stream().anyMatch(ControlPlaneFiles::setsUser);
        return ConfigFile.text(text).mode(readable ? "0644" : "0600");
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
