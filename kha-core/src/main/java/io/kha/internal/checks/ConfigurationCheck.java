package io.kha.internal.checks;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Kubeadm;
import io.kha.Kubeadm.Component;
import io.kha.internal.model.Draft;
import io.kha.internal.releases.AcceptedSettings;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.util.Shown;
import java.util.HashSet;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Checks the configurations of admission and of the scheduler. */
final class ConfigurationCheck implements Check {
    private static final String ADMISSION = "kubeadm.admissionConfig";
    private static final String SCHEDULER = "kubeadm.schedulerConfig";
    /** The plugins that have a configuration, and that no release enables by default. */
    private static final List<String> OFF =
            List.of("EventRateLimit", "ImagePolicyWebhook", "PodNodeSelector", "PodTolerationRestriction");

    @Override
    public void check(Draft draft, Findings findings) {
        var kubeadm = draft.kubeadm();
        var accepted = draft.version().map(AcceptedSettings::new).orElse(null);
        if (accepted == null) {
            return;
        }
        if (!kubeadm.admissionConfig().isEmpty()) {
            ApiserverCheck.offered(ADMISSION, draft, findings);
            ApiserverCheck.replaces(ADMISSION, "admission-control-config-file", kubeadm, findings);
            GivenDocuments.configuration(
                            ADMISSION,
                            kubeadm.admissionConfig(),
                            "AdmissionConfiguration",
                            accepted.admissionConfigs(),
                            findings)
                    .ifPresent(document -> plugins(document.path("plugins"), kubeadm, findings));
        }
        if (kubeadm.schedulerConfig().isEmpty()) {
            return;
        }
        ApiserverCheck.replaces(SCHEDULER, Component.SCHEDULER, "config", kubeadm, findings);
        if (accepted.schedulerConfigs().isEmpty()) {
            findings.error(SCHEDULER, "the setting needs Kubernetes 1.19 or later", KeyEdits.remove("the setting"));
        } else {
            GivenDocuments.configuration(
                    SCHEDULER,
                    kubeadm.schedulerConfig(),
                    "KubeSchedulerConfiguration",
                    accepted.schedulerConfigs(),
                    findings);
        }
    }

    private static void plugins(JsonNode plugins, Kubeadm kubeadm, Findings findings) {
        var names = new HashSet<String>();
        var enabled = kubeadm.extraArgs(Component.APISERVER).getOrDefault("enable-admission-plugins", "");
        for (var plugin : plugins) {
            var name = asText(plugin.path("name"));
            if (name.isEmpty()
                    || (!plugin.path("configuration").isObject()
                            && plugin.path("path").asString("").isEmpty())) {
                findings.error(
                        ADMISSION,
                        "a plugin lacks its name or its configuration",
                        "give each item of plugins a name, and either configuration or path");
            } else if (!names.add(name)) {
                findings.error(
                        ADMISSION,
                        "the plugin " + Shown.quoted(name)
                                + " is listed twice, and the apiserver would read only the first",
                        "give each plugin once");
            } else if (OFF.contains(name) && !List.of(enabled.split(",")).contains(name)) {
                findings.warning(
                        ADMISSION,
                        "the plugin " + name + " has a configuration, but is not enabled",
                        "add " + name + " to the apiserver's flag enable-admission-plugins");
            }
        }
    }
}
