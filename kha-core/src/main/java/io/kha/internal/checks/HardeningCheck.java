package io.kha.internal.checks;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Hardening;
import io.kha.Kubeadm.Component;
import io.kha.internal.model.Draft;
import io.kha.internal.model.HardenedSettings;
import io.kha.internal.model.PodSecurity;
import io.kha.internal.releases.Benchmark;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.AdmissionPlugins;
import io.kha.internal.util.NameForms;
import io.kha.internal.util.Shown;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Checks that a cluster can be hardened, and names the definition's own settings that fail the benchmark. */
final class HardeningCheck implements Check {
    private static final String WHERE = "hardening";

    @Override
    public void check(Draft draft, Findings findings) {
        var hardening = draft.hardening();
        if (hardening == null) {
            return;
        }
        if (VersionCheck.lacks(draft, Release::hasPodSecurity)) {
            findings.error(
                    WHERE,
                    "hardening needs Kubernetes 1.25 or later, for the pod security standards",
                    Remedies.either("upgrade the cluster first", Remedies.manual("remove hardening")));
        }
        if (draft.binaries() != null && draft.binaries().isPlainHttp()) {
            findings.error(
                    WHERE,
                    "with plainHttp etcd has no TLS, which the CIS benchmark requires",
                    KeyEdits.remove("plainHttp or hardening", "binaries.plainHttp"));
        }
        if (draft.kubeadm().certificatesDir().isPresent()) {
            findings.error(
                    WHERE,
                    "with kubeadm.certificatesDir the apiserver would not see the audit policy",
                    Remedies.manual("remove certificatesDir or hardening"));
        }
        podSecurity(hardening, findings);
        admission(draft, findings);
        etcd(draft, findings);
        contradictions(draft, findings);
    }

    private static void podSecurity(Hardening hardening, Findings findings) {
        var level = hardening.podSecurity();
        if (!PodSecurity.LEVELS.contains(level)) {
            findings.error(
                    WHERE + ".cis.podSecurity",
                    Shown.quoted(level) + " is not a pod security standard",
                    "use one of " + String.join(", ", PodSecurity.LEVELS));
        } else if (level.equals("privileged")) {
            findings.warning(
                    WHERE + ".cis.podSecurity",
                    "the level privileged allows every pod in namespaces without a pod security label",
                    "use baseline, and exempt the namespaces that need more");
        }
        for (int i = 0; i < hardening.exempt().size(); i++) {
            var name = hardening.exempt().get(i);
            if (!NameForms.label(name)) {
                findings.error(
                        WHERE + ".cis.exempt[" + i + "]",
                        Shown.quoted(name) + " is not the name of a namespace",
                        NameForms.LABEL_REMEDY);
            }
        }
    }

    private static void admission(Draft draft, Findings findings) {
        var flag = "admission-control-config-file";
        if (draft.kubeadm().extraArgs(Component.APISERVER).containsKey(flag)) {
            findings.error(
                    "kubeadm.extraArgs.apiserver",
                    "hardening sets the flag " + flag + " for its pod security standard",
                    Remedies.manual("remove the flag, and give the file's text as kubeadm.admissionConfig"));
        }
        for (var plugin : PodSecurity.given(draft).path("plugins")) {
            if (asText(plugin.path("name")).equals(PodSecurity.PLUGIN)) {
                findings.error(
                        "kubeadm.admissionConfig",
                        "the definition's `hardening` setting configures the admission plugin " + PodSecurity.PLUGIN
                                + " too",
                        Remedies.manual("remove the plugin, and choose level and namespaces with "
                                + findings.syntax(Remedy.POD_SECURITY)));
            }
        }
        if (PodSecurity.ofInfrastructure(draft).contains("default")) {
            findings.warning(
                    WHERE,
                    "the pod network or the cloud controller manager runs in the namespace default, which therefore gets no pod security standard",
                    "install it in another namespace, such as kube-system");
        }
    }

    private static void etcd(Draft draft, Findings findings) {
        var etcd = draft.etcd();
        if (etcd.existing().isPresent()) {
            findings.warning(
                    WHERE,
                    "kha does not run this etcd, and so does not harden it",
                    "harden etcd's user, data directory and flags yourself (CIS 1.1.7, 1.1.8, 1.1.11, 1.1.12, and section 2)");
            return;
        }
        draft.kubeadm().patches().forEach((name, text) -> {
            var patches = GivenDocuments.all("", "", text, new Findings(false)).orElse(List.of());
            if (name.startsWith("etcd")
                    && patches.toString().matches("(?s).*[\"/](runAsUser|runAsGroup|supplementalGroups)[\"/].*")) {
                findings.error(
                        "kubeadm.patches." + Shown.plain(name),
                        "the patch sets etcd's user or groups, and hardening does so too",
                        Remedies.manual("remove runAsUser, runAsGroup and supplementalGroups from the patch"));
            }
        });
        if (Math.min(etcd.clientPort(), etcd.peerPort()) < 1024) {
            findings.error(
                    "etcd",
                    "with the definition's `hardening` setting, etcd does not run as root, and cannot listen on a port below 1024",
                    Remedies.either("use other ports", Remedies.manual("remove hardening")));
        }
    }

    private static void contradictions(Draft draft, Findings findings) {
        var kubeadm = draft.kubeadm();
        var apiserver = new TreeMap<>(kubeadm.extraArgs(Component.APISERVER));
        AdmissionPlugins.enabled(apiserver).ifPresent(all -> apiserver.put(AdmissionPlugins.ENABLE, all));
        flags("kubeadm.extraArgs.apiserver", Benchmark.APISERVER, apiserver, findings);
        flags(
                "kubeadm.extraArgs.controllerManager",
                Benchmark.MANAGER,
                kubeadm.extraArgs(Component.CONTROLLER_MANAGER),
                findings);
        flags("kubeadm.extraArgs.scheduler", Benchmark.SCHEDULER, kubeadm.extraArgs(Component.SCHEDULER), findings);
        flags("kubeadm.extraArgs.kubelet", Benchmark.KUBELET, kubeadm.extraArgs(Component.KUBELET), findings);
        flags("etcd.extraArgs", Benchmark.ETCD, draft.etcd().extraArgs(), findings);
        named("kubeadm.kubelet", Benchmark.KUBELET, Map.of(), kubeadm.kubelet(), findings);
        named("kubeadm.kubeProxy", Benchmark.PROXY, Map.of(), kubeadm.kubeProxy(), findings);
        for (int i = 0; i < draft.pools().size(); i++) {
            var pool = draft.pools().get(i);
            flags("pools[" + i + "].kubeletArgs", Benchmark.KUBELET, pool.kubeletArgs(), findings);
            named("pools[" + i + "].kubelet", Benchmark.KUBELET, Map.of(), pool.kubelet(), findings);
        }
        if (apiserver.containsKey(HardenedSettings.POLICY_FLAG) && !apiserver.containsKey("audit-log-path")) {
            findings.warning(
                    "kubeadm.extraArgs.apiserver",
                    "with the flag audit-policy-file, kha sets no audit-log-path (CIS 1.2.16)",
                    "give the policy as kubeadm.auditPolicy instead of the flag");
        }
    }

    private static void flags(String where, String program, Map<String, String> flags, Findings findings) {
        named(where, program, flags, Map.of(), findings);
    }

    private static void named(
            String where, String program, Map<String, String> flags, Map<String, ?> fields, Findings findings) {
        Benchmark.of(program).stream()
                .filter(rule -> rule.isContradicted(flags, fields))
                .forEach(rule -> findings.warning(
                        where,
                        "with hardening, " + rule.words(flags) + ", but the definition's value overrides that",
                        "correct or remove the " + rule.name(flags) + ", unless you accept this exception"));
    }
}
