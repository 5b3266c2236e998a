package io.kha.internal.step;

import io.kha.ErrorCode;
import io.kha.internal.util.Libraries;
import io.kha.step.ClusterApi;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/** Finds the services that provide kha's own steps. */
public final class Providers {
    private Providers() {}

    public static StandardSteps standardSteps() {
        return ServiceLoader.load(StandardSteps.class, Providers.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> ErrorCode.MISSING_DEPENDENCY.exception(
                        "the standard recipe is not found",
                        "keep the files in META-INF/services of kha-core when you repackage it"));
    }

    /** The client of the Kubernetes API that the program has, as the module kha-k8s provides it; null if there is none. */
    @Nullable
    public static ClusterApi clusterApi() {
        return find(ClusterApi.class).orElse(null);
    }

    /** Finds a service of kha-k8s, through the thread's class loader or through kha's own. */
    public static <T> Optional<T> find(Class<T> type) {
        Libraries.exportToClassPath();
        try {
            return ServiceLoader.load(type)
                    .findFirst()
                    .or(() -> ServiceLoader.load(type, Providers.class.getClassLoader())
                            .findFirst());
        } catch (ServiceConfigurationError e) {
            if (e.getCause() instanceof LinkageError missing) {
                throw Libraries.mismatch(missing);
            }
            throw e;
        }
    }
}
