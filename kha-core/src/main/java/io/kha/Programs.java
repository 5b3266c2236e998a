package io.kha;

import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The source of kubeadm, kubelet, kubectl and the CNI plugins, for a cluster that does not {@linkplain Downloads download} them. Immutable. Values are checked when a {@link Cluster} is built.
 *
 * <p>For hosts of several architectures, write <code>{arch}</code> in a path where the releases have {@code amd64} or {@code arm64}. Each host
 * gets the files for its processor. The same holds for {@link Etcd#programs(Path)} and {@link Images#archives(Path...)}.
 */
public sealed interface Programs permits Programs.Folder, Programs.Archive, AptPrograms, Programs.Present {

    /**
     * A directory on the machine that runs kha. kubeadm, kubelet and kubectl are directly in the directory, or in the subfolders that Kubernetes'
     * archives use. The CNI plugins are in {@code cni}. Add etcd and etcdctl if etcd runs as systemd units. Before Kubernetes 1.31, also
     * add crictl if the runtime is containerd and the hosts do not have crictl.
     *
     * @param path the path of the directory
     */
    record Folder(Path path) implements Programs {
        public Folder {
            Objects.requireNonNull(path, "path");
        }
    }

    /**
     * The official {@code kubernetes-server} or {@code kubernetes-node} archive on the machine that runs kha, compressed or not. The
     * archive does not contain crictl. Before Kubernetes 1.31, hosts with containerd must already have crictl.
     *
     * @param path the path of the archive
     * @param cni a directory or archive with the CNI plugins; empty if the hosts already have them
     */
    record Archive(Path path, Optional<Path> cni) implements Programs {
        public Archive {
            Objects.requireNonNull(path, "path");
            Objects.requireNonNull(cni, "cni");
        }

        /** Returns the same source with the CNI plugins from a directory or {@code .tgz} archive on the machine that runs kha. */
        public Archive cni(Path cni) {
            return new Archive(path, Optional.of(Objects.requireNonNull(cni, "cni")));
        }
    }

    /** Binaries that are already on the hosts. kha checks them and installs none. */
    record Present() implements Programs {}

    /** Takes the binaries from a directory on the machine that runs kha. See {@link Folder} for its content. */
    static Programs folder(Path path) {
        return new Folder(path);
    }

    /** Takes the binaries from the official {@code kubernetes-server} archive on the machine that runs kha. */
    static Archive archive(Path path) {
        return new Archive(path, Optional.empty());
    }

    /**
     * Takes the binaries from the Debian packages of pkgs.k8s.io, which has a repository for each minor version. Requires the
     * repository's key, found at {@code <repository>/Release.key}: {@code Programs.apt(a -> a.key(Path.of("kubernetes.asc")))}. The key
     * expires and is extended from time to time, so download it again when apt refuses it.
     *
     * <p>Without any setting, this value is the default of a cluster, and means that kha downloads the binaries.
     */
    static AptPrograms apt() {
        return new AptPrograms();
    }

    /**
     * Takes the binaries from a repository of Debian packages.
     *
     * @param change sets the repository, its key or the version of the packages
     */
    static AptPrograms apt(UnaryOperator<AptPrograms> change) {
        return Setting.changed("apt", apt(), change);
    }

    /** Uses the binaries that are already on the hosts. kha checks them and installs none. */
    static Programs present() {
        return new Present();
    }
}
