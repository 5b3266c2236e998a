package io.kha.internal.userfiles;

import io.kha.Binaries;
import io.kha.ServiceProxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A folder of programs, laid out as in Kubernetes' server and node archives or any folder inside them. */
public final class ProgramFolder {
    private static final List<String> PLACES =
            List.of("", "kubernetes/server/bin", "kubernetes/node/bin", "server/bin", "node/bin", "bin");

    private ProgramFolder() {}

    /** The programs that a cluster needs; without {@code binaries}, a cluster of kubeadm. */
    public static List<String> needed(Optional<Binaries> binaries, ServiceProxy proxy) {
        if (binaries.isEmpty()) {
            return List.of("kubeadm", "kubelet", "kubectl");
        }
        var names = new ArrayList<>(List.of(
                "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet", "kube-proxy", "kubectl"));
        if (!proxy.isKubeProxy()) {
            names.remove("kube-proxy");
        }
        binaries.get().flanneld().ifPresent(_ -> names.add("flanneld"));
        return List.copyOf(names);
    }

    /** Finds the file of a program. */
    public static Optional<Path> find(Path top, String name) {
        return PLACES.stream()
                .map(place -> top.resolve(place).resolve(name))
                .filter(Files::isRegularFile)
                .findFirst();
    }
}
