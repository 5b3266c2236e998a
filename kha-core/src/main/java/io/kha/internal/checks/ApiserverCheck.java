package io.kha.internal.checks;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Kubeadm;
import io.kha.Kubeadm.Component;
import io.kha.Secret;
import io.kha.internal.model.Draft;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.util.Shown;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.node.MissingNode;

/** Checks the audit policy, the keys for Secrets, and the volumes of the control plane. */
final class ApiserverCheck implements Check {
    private static final String POLICY = "kubeadm.auditPolicy";
    private static final String ENCRYPT = "kubeadm.encryptSecrets";
    private static final String KEYS = "kubeadm.encryptionKeys";
    private static final List<String> LEVELS = List.of("None", "Metadata", "Request", "RequestResponse");

    @Override
    public void check(Draft draft, Findings findings) {
        var kubeadm = draft.kubeadm();
        if (!kubeadm.auditPolicy().isEmpty()) {
            offered(POLICY, draft, findings);
            replaces(POLICY, "audit-policy-file", kubeadm, findings);
            policy(kubeadm.auditPolicy(), findings);
        }
        if (!kubeadm.encryptionKeys().isEmpty()) {
            offered(KEYS, draft, findings);
            replaces(KEYS, "encryption-provider-config", kubeadm, findings);
            keys(kubeadm.encryptionKeys(), findings);
            if (!kubeadm.encryptSecrets().orElse(true)) {
                findings.error(ENCRYPT, "encryption is turned off, but " + KEYS + " has keys", "remove one of the two");
            }
        } else if (kubeadm.encryptSecrets().orElse(false)) {
            offered(ENCRYPT, draft, findings);
            replaces(ENCRYPT, "encryption-provider-config", kubeadm, findings);
        }
        Stream.of(Component.values())
                .filter(component -> !kubeadm.extraVolumes(component).isEmpty())
                .forEach(component -> volumes(component, draft, findings));
    }

    static void offered(String where, Draft draft, Findings findings) {
        if (VersionCheck.lacks(draft, Release::isMaintained)) {
            findings.error(where, "the setting needs Kubernetes 1.15 or later", Remedies.manual("remove the setting"));
        }
    }

    static void replaces(String where, String flag, Kubeadm kubeadm, Findings findings) {
        replaces(where, Component.APISERVER, flag, kubeadm, findings);
    }

    static void replaces(String where, Component component, String flag, Kubeadm kubeadm, Findings findings) {
        var file = kubeadm.extraArgs(component).get(flag);
        if (file != null) {
            findings.error(
                    where,
                    "kha writes this setting to a file and passes it as --" + flag + ", but kubeadm.extraArgs."
                            + component.name().toLowerCase(Locale.ROOT) + " already sets that flag to "
                            + Shown.quoted(file),
                    "remove either the flag or this setting");
        }
    }

    private static void policy(String text, Findings findings) {
        GivenDocuments.all(POLICY, "policy", text, findings).ifPresent(documents -> {
            var policy = documents.isEmpty() ? MissingNode.getInstance() : documents.getFirst();
            var rules = policy.path("rules");
            if (!asText(policy.path("kind")).equals("Policy")
                    || !asText(policy.path("apiVersion")).equals("audit.k8s.io/v1")
                    || rules.isEmpty()) {
                findings.error(
                        POLICY,
                        "the text is not an audit policy of version v1",
                        "give a document with apiVersion audit.k8s.io/v1, kind Policy, and at least one rule");
            }
            for (int i = 0; i < rules.size(); i++) {
                var level = asText(rules.path(i).path("level"));
                if (!LEVELS.contains(level)) {
                    findings.error(
                            POLICY,
                            "rule " + (i + 1) + " has the level " + Shown.quoted(level),
                            "use one of " + String.join(", ", LEVELS));
                }
            }
        });
    }

    private static void keys(List<Secret> keys, Findings findings) {
        for (int i = 0; i < keys.size(); i++) {
            if (!keys.get(i).revealText().matches("[A-Za-z0-9+/]{43}=")) {
                findings.error(
                        KEYS + "[" + i + "]",
                        "the key is not 32 bytes in base64",
                        "make a key with `head -c 32 /dev/urandom | base64`");
            } else if (keys.indexOf(keys.get(i)) < i) {
                findings.error(KEYS + "[" + i + "]", "the key is given twice", "give each key once");
            }
        }
    }

    private static void volumes(Component component, Draft draft, Findings findings) {
        var where = "kubeadm.extraVolumes." + component.name().toLowerCase(Locale.ROOT);
        offered(where, draft, findings);
        if (component == Component.KUBELET || draft.binaries() != null) {
            findings.error(
                    where,
                    "the component does not run in a pod, so it already sees all files of its host",
                    KeyEdits.remove("the volumes"));
        }
        var mounted = new HashSet<String>();
        for (var volume : draft.kubeadm().extraVolumes(component)) {
            for (var path : new TreeSet<>(List.of(volume.hostPath(), volume.mountPath()))) {
                findings.text(where, path);
                if (!path.startsWith("/")) {
                    findings.error(where, Shown.quoted(path) + " is not an absolute path", "begin the path with /");
                }
            }
            if (!mounted.add(volume.mountPath())) {
                findings.error(
                        where,
                        "two volumes have the mountPath " + Shown.quoted(volume.mountPath()),
                        "give each volume a different mountPath");
            }
        }
    }
}
