package io.kha.internal.nodes;

import java.util.Locale;

/** The directories on a master that both a definition and the rendered files name. */
public final class ControlPlanePaths {
    public static final String PKI = "/etc/kubernetes/pki";
    public static final String FILES = "/etc/kubernetes/files/";

    private ControlPlanePaths() {}

    /** The directory in which a component, such as {@code CONTROLLER_MANAGER}, finds the definition's files. */
    public static String files(String component) {
        return FILES + component.toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
