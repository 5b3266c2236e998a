package io.kha.internal.simulation.objects;

import java.util.Map;

/** The groups and versions that the API of a release serves, as far as kha has to know of them. */
public final class ApiGroups {
    /** The first and the last minor version that serve each. */
    private static final Map<String, int[]> SERVED = Map.of(
            "apps/v1", new int[] {9, Integer.MAX_VALUE},
            "apps/v1beta1", new int[] {5, 15},
            "apps/v1beta2", new int[] {8, 15},
            "extensions/v1beta1", new int[] {1, 15},
            "rbac.authorization.k8s.io/v1", new int[] {8, Integer.MAX_VALUE},
            "rbac.authorization.k8s.io/v1beta1", new int[] {6, 21},
            "coordination.k8s.io/v1", new int[] {14, Integer.MAX_VALUE});

    private ApiGroups() {}

    public static boolean serves(int minor, String apiVersion) {
        var between = SERVED.getOrDefault(apiVersion, new int[] {0, Integer.MAX_VALUE});
        return between[0] <= minor && minor <= between[1];
    }
}
