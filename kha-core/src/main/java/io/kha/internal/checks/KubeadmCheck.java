package io.kha.internal.checks;

import io.kha.Kubeadm;
import io.kha.internal.model.Draft;
import io.kha.internal.releases.KubeProxyFlags;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.AccountIssuers;
import io.kha.internal.util.FlagValues;
import io.kha.internal.util.Ip;
import io.kha.internal.util.NameForms;
import io.kha.internal.util.Shown;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Checks the settings that go into kubeadm's documents. */
final class KubeadmCheck implements Check {
    /** Flags of an apiserver that the definition cannot replace before 1.12. */
    private static final Pattern OWN =
            Pattern.compile("authorization-mode|advertise-address|etcd-(servers|cafile|certfile|keyfile)");

    private static final Pattern PREFLIGHT = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");
    private static final Pattern USER = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.@-]{0,127}");

    /** Less would lower limits of kubeadm's, and the certificate with which a host joins may not live longer. */
    private static void timeout(Duration timeout, Draft draft, Findings findings) {
        var where = "kubeadm.timeout";
        if (timeout.compareTo(Duration.ofMinutes(5)) < 0 || timeout.compareTo(Duration.ofMinutes(30)) > 0) {
            findings.error(
                    where,
                    "kubeadm's timeout cannot be "
                            + (timeout.toMinutes() > 1 && timeout.toSecondsPart() == 0
                                    ? timeout.toMinutes() + " minutes"
                                    : timeout.toSeconds() + " seconds"),
                    "give a time from 5 to 30 minutes");
        }
        if (draft.binaries() != null) {
            findings.error(where, "a cluster from binaries runs no kubeadm", KeyEdits.remove("the setting"));
        } else if (VersionCheck.lacks(draft, Release::hasTimeouts)) {
            findings.error(
                    where,
                    "kubeadm's timeouts cannot be changed before Kubernetes 1.13",
                    KeyEdits.remove("the setting"));
        }
    }

    @Override
    public void check(Draft draft, Findings findings) {
        Kubeadm kubeadm = draft.kubeadm();
        for (String name : kubeadm.ignorePreflight()) {
            if (!PREFLIGHT.matcher(name).matches()) {
                findings.error(
                        "kubeadm.ignorePreflight",
                        Shown.quoted(name) + " is not the name of a preflight check",
                        "write the name as kubeadm prints it, for example Swap");
            } else if (name.equalsIgnoreCase("all")) { // kubeadm accepts "all" only alone, and 1.20 not in a document
                findings.error(
                        "kubeadm.ignorePreflight",
                        "\"" + name + "\" skips every check, including those that protect the host",
                        "list the checks by name as kubeadm prints them, for example Swap");
            }
        }
        for (String san : kubeadm.certSans()) {
            if (Ip.trouble(san).isPresent() && !NameForms.dnsName(san.startsWith("*.") ? san.substring(2) : san)) {
                findings.error(
                        "kubeadm.certSans",
                        Shown.quoted(san) + " is neither an address nor a DNS name",
                        "give an address, a name, or *. and a domain, each without https:// and without a port");
            }
        }
        for (String user : kubeadm.kubectlUsers()) {
            if (!USER.matcher(user).matches()) {
                findings.error(
                        "kubeadm.kubectlUsers",
                        Shown.quoted(user) + " is not the name of a user",
                        "write the name as `id -un` prints it on the host");
            }
        }
        kubeadm.timeout().ifPresent(timeout -> timeout(timeout, draft, findings));
        findings.port("kubeadm.bindPort", kubeadm.bindPort());
        kubeadm.certificatesDir().ifPresent(folder -> certificatesDir(folder, draft, findings));
        for (var component : Kubeadm.Component.values()) {
            var flags = new TreeMap<>(kubeadm.extraArgs(component));
            FlagValues.repeated(flags).forEach((name, values) -> {
                flags.put(name, String.join(",", values));
                repeated(component, name, values, draft, findings);
            });
            findings.flags("kubeadm.extraArgs." + component.name().toLowerCase(Locale.ROOT), flags);
        }
        for (var value : kubeadm.stopAccepting()) {
            findings.text("kubeadm.stopAccepting", value);
            if (kubeadm.extraArg(Kubeadm.Component.APISERVER, AccountIssuers.FLAG)
                    .contains(value)) {
                findings.error(
                        "kubeadm.stopAccepting",
                        Shown.quoted(value) + " is also in the flag " + AccountIssuers.FLAG,
                        "keep it in only one of the two");
            }
        }
        draft.version().map(Release::new).ifPresent(release -> ofRelease(release, draft, findings));
        kubelet("kubeadm.kubelet", kubeadm.kubelet(), findings);
        tree("kubeadm.kubeProxy", kubeadm.kubeProxy(), findings);
    }

    static void kubelet(String where, Map<String, Object> fields, Findings findings) {
        tree(where, fields, findings);
        new KubeletFieldsCheck(findings).check(where, fields);
    }

    private static void certificatesDir(String folder, Draft draft, Findings findings) {
        var where = "kubeadm.certificatesDir";
        if (!folder.matches("/etc/kubernetes/(?!(manifests|tmp)$)[\\w-]+")) { // which a reset deletes
            findings.error(
                    where,
                    Shown.quoted(folder) + " is not a dedicated directory in /etc/kubernetes",
                    "use a path such as /etc/kubernetes/ssl");
        }
        if (draft.binaries() != null
                || draft.version().filter(version -> !version.atLeast(1, 22)).isPresent()) {
            findings.error(
                    where, "the setting needs kubeadm, and Kubernetes 1.22 or later", KeyEdits.remove("the setting"));
        }
        if (!draft.kubeadm().auditPolicy().isEmpty()) {
            findings.error(
                    where,
                    "with this directory the apiserver would not see the file of auditPolicy",
                    KeyEdits.remove("certificatesDir"));
        }
    }

    /** Settings that old releases would ignore. */
    private static void ofRelease(Release release, Draft draft, Findings findings) {
        var kubeadm = draft.kubeadm();
        var units = draft.binaries() != null;
        var unknown = KubeProxyFlags.unknown(kubeadm.kubeProxy());
        if (!release.hasProxyFile() && !unknown.isEmpty()) {
            findings.error(
                    "kubeadm.kubeProxy",
                    "kube-proxy " + release.version() + " has no flag for " + Shown.plain(String.join(", ", unknown)),
                    Remedies.either(
                            KeyEdits.removeAll(
                                    "these fields",
                                    unknown.stream().map(Shown::plain).toArray(String[]::new)),
                            "use Kubernetes 1.9 or later"));
        }
        if (!kubeadm.kubelet().isEmpty() && !(units ? release.hasKubeletFile() : release.joins())) {
            findings.error(
                    "kubeadm.kubelet",
                    "kubelets before " + (units ? "1.10" : "1.12")
                            + " are configured by flags, not by a KubeletConfiguration",
                    "use " + findings.syntax(Remedy.MAX_PODS) + " beneath kubeadm");
        }
        kubeadm.extraArgs(Kubeadm.Component.APISERVER).keySet().stream()
                .filter(flag -> !units && !release.joins() && OWN.matcher(flag).matches())
                .forEach(flag -> findings.error(
                        "kubeadm.extraArgs.apiserver",
                        "kubeadm before 1.12 sets " + flag + " itself, after the flags of the definition",
                        Remedies.either(
                                KeyEdits.remove("the flag", "kubeadm.extraArgs.apiserver." + flag),
                                "use Kubernetes 1.12 or later")));
    }

    private static void tree(String where, Object node, Findings findings) {
        if (node instanceof Map<?, ?> map) {
            map.forEach((k, v) -> {
                findings.text(where, k.toString());
                tree(where + "." + Shown.plain(k.toString()), v, findings);
            });
        } else if (node instanceof List<?> list) {
            for (int i = 0; i < list.size(); i++) {
                tree(where + "[" + i + "]", list.get(i), findings);
            }
        } else {
            findings.text(where, node.toString());
        }
    }

    private static void repeated(
            Kubeadm.Component component, String name, List<String> values, Draft draft, Findings findings) {
        var where = "kubeadm.extraArgs." + OwnAddresses.key(component) + "." + Shown.plain(name);
        var old = draft.version().filter(version -> !version.atLeast(1, 22)).isPresent();
        if (component == Kubeadm.Component.KUBELET || FlagValues.isSingle(name)) {
            findings.error(where, "the flag takes one value", "give one value, not a list");
        } else if (old && (draft.binaries() == null || name.equals(AccountIssuers.FLAG))) {
            findings.error(where, "the flag can be repeated from Kubernetes 1.22 on", "give one value, not a list");
        } else if (values.contains("") || Set.copyOf(values).size() < values.size()) {
            findings.error(where, "the list has an empty value, or a value twice", "give each value once");
        }
    }
}
