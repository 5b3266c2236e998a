package io.kha.internal.definition;

import static io.kha.internal.definition.Scalars.NUMBER;
import static io.kha.internal.definition.Scalars.TEXT;

import io.kha.Kubeadm;
import io.kha.Kubeadm.Component;
import io.kha.Secret;
import io.kha.internal.util.Shown;

/** The keys for the settings of Kubernetes' own programs. */
final class KubeadmSettings {
    private static final Section<Kubeadm, Kubeadm> EXTRA_ARGS =
            args(ComponentKeys.ofControlPlane(KubeadmSettings::args), "kubelet", Component.KUBELET);

    static final Section<Kubeadm, Kubeadm> KUBEADM = Section.of(Kubeadm::defaults)
            .key(
                    "ignorePreflight",
                    "[Swap]",
                    "The preflight checks of kubeadm whose errors are ignored.",
                    new ListCodec<>(TEXT),
                    Kubeadm::ignorePreflight,
                    (kubeadm, checks) -> kubeadm.ignorePreflight(checks.toArray(String[]::new)))
            .key(
                    "certSans",
                    "[api.example.org]",
                    "Further addresses and DNS names for the apiservers' certificates.",
                    new ListCodec<>(TEXT),
                    Kubeadm::certSans,
                    (kubeadm, sans) -> kubeadm.certSans(sans.toArray(String[]::new)))
            .key(
                    "bindPort",
                    "6443",
                    "The port on which the apiserver listens on every master. Default: 6443.",
                    NUMBER,
                    Kubeadm::bindPort,
                    Kubeadm::bindPort)
            .optional(
                    "timeout",
                    "15m",
                    "For slow hosts: how long kubeadm waits for each thing, such as the control plane. From 5m to 30m. Default: kubeadm's own limits, such as 4m for the control plane.",
                    Scalars.TIME_SPAN,
                    Kubeadm::timeout,
                    Kubeadm::timeout)
            .optional(
                    "certificatesDir",
                    "/etc/kubernetes/ssl",
                    "Another folder for kubeadm's certificates, to which /etc/kubernetes/pki is a link then.",
                    TEXT,
                    Kubeadm::certificatesDir,
                    Kubeadm::certificatesDir)
            .key(
                    "extraArgs",
                    "{apiserver: {v: 4}}",
                    "Further flags of Kubernetes' programs, with names without leading dashes.",
                    new SectionCodec<>(EXTRA_ARGS),
                    kubeadm -> copied(kubeadm, Kubeadm.defaults()),
                    (kubeadm, args) -> copied(args, kubeadm))
            .key(
                    "extraVolumes",
                    "{apiserver: [{hostPath: /etc/oidc, mountPath: /etc/oidc}]}",
                    "Further files and folders of the masters that the control plane's pods see.",
                    new SectionCodec<>(VolumeSettings.VOLUMES),
                    kubeadm -> VolumeSettings.copied(kubeadm, Kubeadm.defaults()),
                    (kubeadm, volumes) -> VolumeSettings.copied(volumes, kubeadm))
            .key(
                    "auditPolicy",
                    "{file: audit.yaml}",
                    "The policy of the apiservers' audit log. Default: no audit log.",
                    new DocumentCodec(),
                    Kubeadm::auditPolicy,
                    Kubeadm::auditPolicy)
            .key(
                    "files",
                    "{apiserver: {webhook.yaml: {file: webhook.yaml}}}",
                    "Files for the programs of the control plane.",
                    new SectionCodec<>(FileSettings.OF_PROGRAMS),
                    kubeadm -> FileSettings.copied(kubeadm, Kubeadm.defaults()),
                    (kubeadm, files) -> FileSettings.copied(files, kubeadm))
            .optional(
                    "oidc",
                    "{issuer: \"https://login.example.org\", clientId: kubernetes}",
                    "An OpenID Connect issuer whose tokens log people in.",
                    new SectionCodec<>(FileSettings.OIDC),
                    Kubeadm::oidc,
                    Kubeadm::oidc)
            .key(
                    "authenticationConfig",
                    "{file: authentication.yaml}",
                    "The apiservers' AuthenticationConfiguration, in place of oidc.",
                    new DocumentCodec(),
                    Kubeadm::authenticationConfig,
                    Kubeadm::authenticationConfig)
            .key(
                    "admissionConfig",
                    "{file: admission.yaml}",
                    "The apiservers' AdmissionConfiguration.",
                    new DocumentCodec(),
                    Kubeadm::admissionConfig,
                    Kubeadm::admissionConfig)
            .key(
                    "schedulerConfig",
                    "{file: scheduler.yaml}",
                    "The KubeSchedulerConfiguration. kha adds the scheduler's kubeconfig.",
                    new DocumentCodec(),
                    Kubeadm::schedulerConfig,
                    Kubeadm::schedulerConfig)
            .key(
                    "apiserverProxy",
                    "true",
                    "Whether apiservers use system.proxy, as for an issuer of tokens that masters do not reach directly. Default: false.",
                    Scalars.SWITCH,
                    Kubeadm::hasApiserverProxy,
                    Kubeadm::apiserverProxy)
            .key(
                    "patches",
                    "{kube-apiserver.yaml: {file: kube-apiserver.yaml}}",
                    "kubeadm's patches of the control plane's static pods, by the names of their files: TARGET[SUFFIX][+strategic|+merge|+json].yaml.",
                    new MapCodec<>(new DocumentCodec(), name -> Shown.plain(name) + ": {file: PATH}"),
                    Kubeadm::patches,
                    Kubeadm::patches)
            .key(
                    "encryptionKeys",
                    "[{file: secrets.key}]",
                    "Where the keys for Secrets in etcd are, each 32 bytes in base64. The first key encrypts.",
                    new ListCodec<>(new ContentCodec<Secret>(true, Secret::of, key -> "")),
                    Kubeadm::encryptionKeys,
                    (kubeadm, keys) -> kubeadm.encryptionKeys(keys.toArray(Secret[]::new)))
            .key(
                    "kubelet",
                    "{maxPods: 200}",
                    "Fields of the KubeletConfiguration that override kha's own.",
                    FieldsCodec.CODEC,
                    Kubeadm::kubelet,
                    Kubeadm::kubelet)
            .key(
                    "kubeProxy",
                    "{mode: ipvs}",
                    "Fields of the KubeProxyConfiguration that override kha's own.",
                    new AdvisingCodec<>(
                            FieldsCodec.CODEC,
                            "this key has kube-proxy's settings, and cannot switch it off",
                            Meant::noKubeProxy),
                    Kubeadm::kubeProxy,
                    Kubeadm::kubeProxy)
            .key(
                    "kubectlUsers",
                    "[root]",
                    "Users of the masters that get an administrator's kubeconfig as ~/.kube/config.",
                    new ListCodec<>(TEXT),
                    Kubeadm::kubectlUsers,
                    (kubeadm, users) -> kubeadm.kubectlUsers(users.toArray(String[]::new)));

    private KubeadmSettings() {}

    private static Section<Kubeadm, Kubeadm> args(Section<Kubeadm, Kubeadm> section, String name, Component component) {
        return section.key(
                name,
                "{v: 4}",
                "The flags of this program.",
                MapCodec.FLAGS,
                kubeadm -> kubeadm.extraArgs(component),
                (kubeadm, args) -> kubeadm.extraArgs(component, args));
    }

    /** Returns settings with the flags of other settings. */
    private static Kubeadm copied(Kubeadm from, Kubeadm to) {
        var with = to;
        for (var component : Component.values()) {
            with = from.extraArgs(component).isEmpty() ? with : with.extraArgs(component, from.extraArgs(component));
        }
        return with;
    }
}
