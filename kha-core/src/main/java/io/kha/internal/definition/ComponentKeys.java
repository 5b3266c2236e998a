package io.kha.internal.definition;

import io.kha.Kubeadm;
import io.kha.Kubeadm.Component;

/** Adds the key of one component to a section. */
interface ComponentKeys {
    Section<Kubeadm, Kubeadm> add(Section<Kubeadm, Kubeadm> section, String name, Component component);

    /** A section with a key for each component of the control plane. */
    static Section<Kubeadm, Kubeadm> ofControlPlane(ComponentKeys keys) {
        var section = keys.add(Section.of(Kubeadm::defaults), "apiserver", Component.APISERVER);
        section = keys.add(section, "controllerManager", Component.CONTROLLER_MANAGER);
        return keys.add(section, "scheduler", Component.SCHEDULER);
    }
}
