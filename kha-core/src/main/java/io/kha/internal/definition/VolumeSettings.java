package io.kha.internal.definition;

import io.kha.Kubeadm;
import io.kha.Kubeadm.Component;
import io.kha.Kubeadm.Volume;

/** The keys for further volumes of the control plane's static pods. */
final class VolumeSettings {
    private static final Section<Volume, Volume> VOLUME = Section.of(() -> new Volume("", "", false))
            .required(
                    "hostPath",
                    "/etc/oidc",
                    "The file or directory on the masters.",
                    Scalars.TEXT,
                    Volume::hostPath,
                    (v, path) -> new Volume(path, v.mountPath(), v.readOnly()))
            .required(
                    "mountPath",
                    "/etc/oidc",
                    "The mount path in the static pod.",
                    Scalars.TEXT,
                    Volume::mountPath,
                    (v, path) -> new Volume(v.hostPath(), path, v.readOnly()))
            .key(
                    "readOnly",
                    "true",
                    "Whether the volume is mounted read-only. Default: false.",
                    Scalars.SWITCH,
                    Volume::readOnly,
                    (v, only) -> new Volume(v.hostPath(), v.mountPath(), only));

    static final Section<Kubeadm, Kubeadm> VOLUMES = ComponentKeys.ofControlPlane(VolumeSettings::with);

    private VolumeSettings() {}

    private static Section<Kubeadm, Kubeadm> with(Section<Kubeadm, Kubeadm> section, String name, Component component) {
        return section.key(
                name,
                "[{hostPath: /etc/oidc, mountPath: /etc/oidc}]",
                "Additional volumes for this component.",
                new ListCodec<>(new SectionCodec<>(VOLUME)),
                kubeadm -> kubeadm.extraVolumes(component),
                (kubeadm, volumes) -> kubeadm.extraVolumes(component, volumes));
    }

    /** Returns settings with the volumes of other settings. */
    static Kubeadm copied(Kubeadm from, Kubeadm to) {
        var with = to;
        for (var component : Component.values()) {
            with = with.extraVolumes(component, from.extraVolumes(component));
        }
        return with;
    }
}
