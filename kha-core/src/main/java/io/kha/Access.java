package io.kha;

import io.kha.internal.operations.KubeconfigFile;
import java.nio.file.Path;
import java.util.Objects;

/**
 * How to reach a running cluster.
 *
 * @param kubeconfig the kubeconfig of an administrator; its server is the cluster's endpoint, or a master if only nodes reach the
 *     endpoint ({@link Endpoint#isLocal})
 */
public record Access(Secret kubeconfig) {
    /**
     * Writes the kubeconfig to a file that only its owner can read, and makes the file's folder if need be. A kubeconfig that is there, such as
     * {@code ~/.kube/config}, keeps its other clusters and its current context; its comments are lost, as with kubectl.
     *
     * @return the name of the context, for {@code kubectl --context}
     * @throws KhaException if the file is no kubeconfig, has another cluster of this name, or cannot be written; it is unchanged then
     */
    public String writeTo(Path file) {
        return KubeconfigFile.merge(kubeconfig, Objects.requireNonNull(file, "file"));
    }
}
