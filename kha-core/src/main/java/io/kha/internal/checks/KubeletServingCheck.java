package io.kha.internal.checks;

import io.kha.Addon;
import io.kha.Chart;
import io.kha.Kubeadm.Component;
import io.kha.Manifests;
import io.kha.internal.model.Draft;
import io.kha.internal.model.KubeletServing;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.util.Ip;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks that nothing else in a definition decides on the serving certificates that kha is to give the kubelets, and that metrics-server
 * does not need them where they are not given.
 */
final class KubeletServingCheck implements Check {
    private static final String KHAS = "kha gives the kubelets their serving certificates, and ";

    @Override
    public void check(Draft draft, Findings findings) {
        if (!KubeletServing.isOn(draft)) {
            unsigned(draft, findings);
            return;
        }
        if (draft.binaries() == null && VersionCheck.lacks(draft, Release::isMaintained)) {
            findings.error(
                    KubeletServing.SETTING,
                    "with kubeadm, serving certificates for kubelets need Kubernetes 1.15 or later",
                    Remedies.either(KeyEdits.remove("the setting"), "use a later version"));
        }
        var kubeadm = draft.kubeadm();
        if (kubeadm.extraArgs(Component.APISERVER).containsKey(KubeletServing.FLAG)) {
            findings.error(
                    "kubeadm.extraArgs.apiserver." + KubeletServing.FLAG,
                    KHAS + "sets this flag itself once every kubelet has one",
                    KeyEdits.remove("the flag"));
        }
        fields("kubeadm.kubelet", kubeadm.kubelet(), findings);
        flags("kubeadm.extraArgs.kubelet", kubeadm.extraArgs(Component.KUBELET), findings);
        for (int i = 0; i < draft.pools().size(); i++) {
            fields("pools[" + i + "].kubelet", draft.pools().get(i).kubelet(), findings);
            flags("pools[" + i + "].kubeletArgs", draft.pools().get(i).kubeletArgs(), findings);
        }
    }

    private static void unsigned(Draft draft, Findings findings) {
        var kubelet = draft.kubeadm().kubelet();
        var flags = draft.kubeadm().extraArgs(Component.KUBELET);
        if (draft.binaries() != null
                || kubelet.containsKey("tlsCertFile")
                || flags.containsKey("tls-cert-file")
                || String.valueOf(kubelet.get("serverTLSBootstrap")).equals("true")
                || "true".equals(flags.get("rotate-server-certificates"))) {
            return;
        }
        var addons = draft.addons().all();
        for (int i = 0; i < addons.size(); i++) {
            if (checksKubelets(addons.get(i))) {
                findings.warning(
                        "addons.install[" + i + "]",
                        "metrics-server will not become ready, because it does not trust self-signed kubelet certificates",
                        Remedies.either(
                                KeyEdits.set(KubeletServing.SETTING, true)
                                        .as("set " + KubeletServing.SETTING + " to true"),
                                "give metrics-server the argument --kubelet-insecure-tls"));
            }
        }
    }

    /** Whether an add-on is a metrics-server that takes only certificates of the cluster's authority. */
    private static boolean checksKubelets(Addon addon) {
        if (addon instanceof Chart chart) {
            return chart.path()
                            .map(Object::toString)
                            .orElse(chart.chart())
                            .matches("(.*/)?metrics-server(-v?\\d[^/]*)?")
                    && !chart.values().toString().contains("kubelet-insecure-tls");
        }
        return addon instanceof Manifests given
                && given.text().contains("/metrics-server:")
                && !given.text().contains("kubelet-insecure-tls");
    }

    private static void fields(String where, Map<String, ?> fields, Findings findings) {
        others(where, fields, List.of("tlsCertFile", "tlsPrivateKeyFile"), "serverTLSBootstrap", findings);
    }

    private static void flags(String where, Map<String, String> flags, Findings findings) {
        others(where, flags, List.of("tls-cert-file", "tls-private-key-file"), "rotate-server-certificates", findings);
        Stream.of(flags.getOrDefault("node-ip", "").split(","))
                .filter(word ->
                        Ip.address(word).filter(address -> address.isZero()).isPresent())
                .forEach(word -> findings.error(
                        where + ".node-ip",
                        KHAS + "cannot know the address that a kubelet chooses for " + word,
                        KeyEdits.remove("the flag, because kha sets the host's address")));
    }

    private static void others(
            String where, Map<String, ?> given, List<String> files, String requests, Findings findings) {
        Stream.concat(
                        files.stream().filter(given::containsKey),
                        Stream.of(requests)
                                .filter(name -> String.valueOf(given.get(name)).equals("true")))
                .forEach(name -> findings.error(
                        where + "." + name, KHAS + "this setting would replace them", KeyEdits.remove("it")));
    }
}
