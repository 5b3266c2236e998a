package io.kha.internal.releases;

import io.kha.Kubeadm;
import io.kha.Version;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Which flags and configuration files the programs of a release accept. The user's own are checked against this. */
public record AcceptedSettings(Version version) {
    private boolean since(int minor) {
        return version.atLeast(1, minor);
    }

    /** Well-known flags with which a program of this release no longer starts. */
    public List<String> removedFlags(Kubeadm.Component component) {
        var logging = List.of("logtostderr", "alsologtostderr", "log-dir", "log-file", "stderrthreshold");
        var removed = new TreeMap<>(
                component != Kubeadm.Component.KUBELET
                        ? Map.of(24, List.of("address", "port", "insecure-bind-address", "insecure-port"), 26, logging)
                        : Map.of(
                                24,
                                List.of(
                                        "network-plugin",
                                        "network-plugin-mtu",
                                        "cni-bin-dir",
                                        "cni-conf-dir",
                                        "cni-cache-dir",
                                        "docker-endpoint",
                                        "image-pull-progress-deadline",
                                        "dynamic-config-dir"),
                                26,
                                logging,
                                27,
                                List.of("container-runtime"),
                                31,
                                List.of("keep-terminated-pod-volumes", "iptables-masquerade-bit", "iptables-drop-bit"),
                                34,
                                List.of("cloud-config", "register-schedulable"),
                                35,
                                List.of("pod-infra-container-image"),
                                37,
                                List.of("containerd", "boot-id-file", "event-storage-age-limit")));
        return removed.headMap(version.minor(), true).values().stream()
                .flatMap(List::stream)
                .toList();
    }

    /** The versions of an AuthenticationConfiguration that an apiserver reads without a feature gate, the newest first. */
    public List<String> authenticationConfigs() {
        var versions = since(34) ? "v1 v1beta1 v1alpha1" : since(30) ? "v1beta1 v1alpha1" : "";
        return inGroup("apiserver.config.k8s.io", versions);
    }

    /** Whether an AuthenticationConfiguration can limit anonymous requests to some paths. */
    public boolean limitsAnonymous() {
        return since(32);
    }

    /** The versions of an AdmissionConfiguration, the newest first. */
    public List<String> admissionConfigs() {
        var first = "apiserver.k8s.io/v1alpha1";
        return since(17) ? List.of("apiserver.config.k8s.io/v1", first) : List.of(first);
    }

    /** The versions of a KubeSchedulerConfiguration, the newest first. None before it was beta. */
    public List<String> schedulerConfigs() {
        var versions = new TreeMap<>(Map.of(
                0,
                "",
                19,
                "v1beta1",
                22,
                "v1beta2 v1beta1",
                23,
                "v1beta3 v1beta2",
                25,
                "v1 v1beta3 v1beta2",
                28,
                "v1 v1beta3",
                29,
                "v1"));
        return inGroup(
                "kubescheduler.config.k8s.io",
                versions.floorEntry(version.minor()).getValue());
    }

    private static List<String> inGroup(String group, String versions) {
        return Stream.of(versions.split(" "))
                .filter(each -> !each.isEmpty())
                .map((group + "/")::concat)
                .toList();
    }
}
