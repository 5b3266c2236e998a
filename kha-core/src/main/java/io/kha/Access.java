package io.kha;

import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * How to reach a running cluster.
 *
 * @param kubeconfig the kubeconfig of an administrator; its server is the cluster's endpoint, or a master if only nodes reach the
 *     endpoint ({@link Endpoint#isLocal})
 */
public record Access(Secret kubeconfig) implements JsonDocument {
    /**
     * Writes the kubeconfig to a file that only its owner can read, and makes the file's directory if need be. A kubeconfig that is there, such as
     * {@code ~/.kube/config}, keeps its other clusters and its current context; its comments are lost, as with kubectl. This
     * cluster's entries keep the fields that kha does not set, such as {@code proxy-url}. Warnings go to the log.
     *
     * @return the name of the context, for {@code kubectl --context}
     * @throws KhaException if the file is no kubeconfig, has another cluster of this name, or cannot be written; it is unchanged then
     */
    public String writeTo(Path file) {
        return writeTo(file, warning -> LoggerFactory.getLogger(Access.class).warn("{}", warning));
    }

    /**
     * The same, with a listener for warnings: the file had another server or a setting that kha has replaced, or a person's kubeconfig
     * now shares it with other users' credentials.
     */
    public String writeTo(Path file, Consumer<Diagnostic> warnings) {
        return KubeconfigFile.merge(
                kubeconfig, Objects.requireNonNull(file, "file"), Objects.requireNonNull(warnings, "warnings"));
    }
}
