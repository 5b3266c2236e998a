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
                    "The kubeadm preflight checks to ignore errors from, as with kubeadm's --ignore-preflight-errors.",
                    new ListCodec<>(TEXT),
                    Kubeadm::ignorePreflight,
                    (kubeadm, checks) -> kubeadm.ignorePreflight(checks.toArray(String[]::new)))
            .key(
                    "certSans",
                    "[api.example.org]",
                    "Additional addresses and DNS names (subject alternative names) for the API server certificates.",
                    new ListCodec<>(TEXT),
                    Kubeadm::certSans,
                    (kubeadm, sans) -> kubeadm.certSans(sans.toArray(String[]::new)))
            .key(
                    "bindPort",
                    "6443",
                    "The port on which the API server listens on every master. Default: 6443.",
                    NUMBER,
                    Kubeadm::bindPort,
                    Kubeadm::bindPort)
            .optional(
                    "timeout",
                    "15m",
                    "How long each of kubeadm's waits may last, such as the wait for the control plane. Raise it for slow hosts, to between 5m and 30m. Default: kubeadm's own timeouts, such as 4m for the control plane.",
                    Scalars.TIME_SPAN,
                    Kubeadm::timeout,
                    Kubeadm::timeout)
            .optional(
                    "certificatesDir",
                    "/etc/kubernetes/ssl",
                    "A different directory for kubeadm's certificates. /etc/kubernetes/pki becomes a symbolic link to this directory.",
                    TEXT,
                    Kubeadm::certificatesDir,
                    Kubeadm::certificatesDir)
            .key(
                    "extraArgs",
                    "{apiserver: {v: 4}}",
                    "Additional flags for the Kubernetes components, such as feature-gates. Write their names without leading dashes.",
                    new SectionCodec<>(EXTRA_ARGS),
                    kubeadm -> copied(kubeadm, Kubeadm.defaults()),
                    (kubeadm, args) -> copied(args, kubeadm))
            .key(
                    "stopAccepting",
                    "[https://kubernetes.default.svc.cluster.local]",
                    "Former service account issuers, API audiences, and files of service account keys or client CAs that the API servers may stop accepting. Clients that still use them lose the API.",
                    new ListCodec<>(TEXT),
                    Kubeadm::stopAccepting,
                    (kubeadm, values) -> kubeadm.stopAccepting(values.toArray(String[]::new)))
            .key(
                    "extraVolumes",
                    "{apiserver: [{hostPath: /etc/oidc, mountPath: /etc/oidc}]}",
                    "Additional files and directories of the masters to mount into the control plane's static pods.",
                    new SectionCodec<>(VolumeSettings.VOLUMES),
                    kubeadm -> VolumeSettings.copied(kubeadm, Kubeadm.defaults()),
                    (kubeadm, volumes) -> VolumeSettings.copied(volumes, kubeadm))
            .key(
                    "auditPolicy",
                    "{file: audit.yaml}",
                    "The audit policy of the API servers. Setting a policy turns audit logging on. Default: no audit log.",
                    new DocumentCodec(),
                    Kubeadm::auditPolicy,
                    Kubeadm::auditPolicy)
            .key(
                    "files",
                    "{apiserver: {webhook.yaml: {file: webhook.yaml}}}",
                    "Files that kha writes on the masters for the control plane components to read.",
                    new SectionCodec<>(FileSettings.OF_PROGRAMS),
                    kubeadm -> FileSettings.copied(kubeadm, Kubeadm.defaults()),
                    (kubeadm, files) -> FileSettings.copied(files, kubeadm))
            .optional(
                    "oidc",
                    "{issuer: \"https://login.example.org\", clientId: kubernetes}",
                    "OpenID Connect (OIDC) authentication for users of the Kubernetes API.",
                    new SectionCodec<>(FileSettings.OIDC),
                    Kubeadm::oidc,
                    Kubeadm::oidc)
            .key(
                    "authenticationConfig",
                    "{file: authentication.yaml}",
                    "The AuthenticationConfiguration of the API servers. Use either this key or oidc.",
                    new DocumentCodec(),
                    Kubeadm::authenticationConfig,
                    Kubeadm::authenticationConfig)
            .key(
                    "admissionConfig",
                    "{file: admission.yaml}",
                    "The AdmissionConfiguration of the API servers.",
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
                    "Whether the API servers use the HTTP proxy in system.proxy, for example to reach an OIDC issuer. Default: false.",
                    Scalars.SWITCH,
                    Kubeadm::hasApiserverProxy,
                    Kubeadm::apiserverProxy)
            .key(
                    "patches",
                    "{kube-apiserver.yaml: {file: kube-apiserver.yaml}}",
                    "kubeadm patches for the control plane's static pods, keyed by file name: TARGET[SUFFIX][+strategic|+merge|+json].yaml.",
                    new MapCodec<>(new DocumentCodec(), name -> Shown.plain(name) + ": {file: PATH}"),
                    Kubeadm::patches,
                    Kubeadm::patches)
            .optional(
                    "encryptSecrets",
                    "false",
                    "Whether Secrets are encrypted in etcd, with a key that kha makes and keeps on the masters and in backups. Default: true, except in a cluster that was adopted or built without it.",
                    Scalars.SWITCH,
                    Kubeadm::encryptSecrets,
                    Kubeadm::encryptSecrets)
            .key(
                    "encryptionKeys",
                    "[{file: secrets.key}]",
                    "Your own keys for Secrets in etcd, in place of kha's. Backups do not contain them. Each key is 32 bytes in base64. The first key encrypts new data, and all keys can decrypt.",
                    new ListCodec<>(new ContentCodec<Secret>(true, Secret::of, _ -> "")),
                    Kubeadm::encryptionKeys,
                    (kubeadm, keys) -> kubeadm.encryptionKeys(keys.toArray(Secret[]::new)))
            .key(
                    "kubelet",
                    "{maxPods: 200}",
                    "KubeletConfiguration fields for all nodes. They override kha's defaults. kha warns about unknown fields, and refuses values of the wrong type.",
                    FieldsCodec.CODEC,
                    Kubeadm::kubelet,
                    Kubeadm::kubelet)
            .key(
                    "kubeProxy",
                    "{mode: ipvs}",
                    "KubeProxyConfiguration fields, such as mode. They override kha's defaults.",
                    new AdvisingCodec<>(
                            FieldsCodec.CODEC,
                            "kubeProxy holds the settings of kube-proxy, and cannot turn kube-proxy off",
                            Meant::noKubeProxy),
                    Kubeadm::kubeProxy,
                    Kubeadm::kubeProxy)
            .key(
                    "kubectlUsers",
                    "[root]",
                    "Linux users on the masters who get an admin kubeconfig in ~/.kube/config.",
                    new ListCodec<>(TEXT),
                    Kubeadm::kubectlUsers,
                    (kubeadm, users) -> kubeadm.kubectlUsers(users.toArray(String[]::new)));

    private KubeadmSettings() {}

    private static Section<Kubeadm, Kubeadm> args(Section<Kubeadm, Kubeadm> section, String name, Component component) {
        return section.key(
                name,
                "{v: 4}",
                component == Component.KUBELET
                        ? "Additional flags for this component."
                        : "Additional flags for this component. A list repeats its flag, once for each value.",
                component == Component.KUBELET ? MapCodec.FLAGS : new FlagsCodec(),
                kubeadm -> kubeadm.extraArgs(component),
                (kubeadm, args) -> kubeadm.extraArgs(component, args));
    }

    /** Returns settings with the flags of other settings. */
    private static Kubeadm copied(Kubeadm from, Kubeadm to) {
        var with = to;
        for (var component : Component.values()) {
            with = with.extraArgs(component, from.extraArgs(component));
        }
        return with;
    }
}
