package io.kha.internal.step;

import java.util.List;

/** The service through which kha-k8s adds parts to a status: nodes, apiservers and the leaders of the control plane. */
public interface StatusParts {
    List<StatusPart> statusParts();
}
