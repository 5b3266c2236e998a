package io.kha.internal.step;

import java.util.List;

/** A client of the Kubernetes API that also reads parts of a status: nodes, apiservers and the leaders of the control plane. */
public interface StatusParts {
    List<StatusPart> statusParts();
}
