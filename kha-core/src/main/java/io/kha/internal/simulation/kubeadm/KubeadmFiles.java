package io.kha.internal.simulation.kubeadm;

import io.kha.internal.recipe.base.Notes;
import io.kha.internal.simulation.faults.OpFailure;
import io.kha.internal.simulation.host.Files;
import io.kha.internal.simulation.host.HostParts;
import io.kha.testing.SimulatedHost;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files of kubeadm and the kubelet around a power cut, and kha's copy of them. Called with the fleet's lock held. */
public record KubeadmFiles(SimulatedHost host) {
    private static final String COPY = Notes.BEFORE_KUBEADM;
    private static final String KUBEADMS = "/etc/kubernetes/([^/]*\\.conf|manifests/.*\\.yaml|pki/.*\\.(crt|key))"
            + "|/var/lib/kubelet/([^/]*config\\.yaml|kubeadm-flags\\.env)";

    private Stream<String> all() {
        return Stream.of("/etc/kubernetes", "/var/lib/kubelet", "/var/lib/cni", COPY)
                .flatMap(folder -> host.below(folder).stream())
                .filter(path -> host.file(path).isFile());
    }

    /** What kha's {@code node-files} prints. */
    public String survey() {
        return all().map(path -> Files.isTorn(host.text(path))
                        ? "damaged " + path + "\n"
                        : path.replace(COPY, "").matches(KUBEADMS + "|.*/kubelet-client-current\\.pem")
                                ? "whole " + path + "\n"
                                : "")
                .collect(Collectors.joining());
    }

    /** kubeadm uses the kubeconfigs and certificates that it finds. */
    void requireReadable() {
        all().filter(path -> path.matches("/etc/kubernetes/([^/]*\\.conf|pki/.*\\.(crt|key))"))
                .filter(path -> Files.isTorn(host.text(path)))
                .findFirst()
                .ifPresent(path -> {
                    throw new OpFailure(1, "failed to load " + path + " that already exists on disk");
                });
    }

    /** The scripts' {@code guarded}, except that it takes any copy that it finds for its own. */
    public void guarded(Runnable kubeadm) {
        if (!host.file(COPY).exists()) {
            all().filter(path -> path.matches(KUBEADMS) && !path.matches(".*[/-](ca|sa)\\.\\w+"))
                    .toList()
                    .forEach(path -> copy(path, COPY + path));
            HostParts.of(host).files.flush();
        }
        kubeadm.run();
        HostParts.of(host).files.flush();
        host.delete(COPY);
    }

    /** The script {@code put-back}. */
    public void putBack(List<String> paths) {
        paths.forEach(path -> copy(COPY + path, path));
        HostParts.of(host).units.restart("kubelet.service", false);
    }

    private void copy(String from, String to) {
        var file = host.file(from);
        host.write(to, file.mode(), file.owner(), host.text(from).getBytes(StandardCharsets.UTF_8));
    }
}
