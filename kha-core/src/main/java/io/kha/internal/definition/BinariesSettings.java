package io.kha.internal.definition;

import io.kha.Binaries;

/** The keys for a cluster without kubeadm. */
final class BinariesSettings {
    static final Section<Binaries, Binaries> BINARIES = Section.of(Binaries::units)
            .key(
                    "environmentFiles",
                    "true",
                    "Whether the components read their flags from /etc/etcd/etcd.conf and /etc/kubernetes/{config,apiserver,..} instead of their systemd units. Default: false.",
                    Scalars.SWITCH,
                    Binaries::hasEnvironmentFiles,
                    (b, on) -> on ? b.environmentFiles() : b)
            .key(
                    "plainHttp",
                    "true",
                    "Whether etcd runs without TLS, and API servers before Kubernetes 1.20 open the insecure port 8080. Anyone who can reach these ports has full control of the cluster. Default: false.",
                    Scalars.SWITCH,
                    Binaries::isPlainHttp,
                    (b, on) -> on ? b.plainHttp() : b)
            .key(
                    "ecdsa",
                    "true",
                    "Whether new certificates get ECDSA keys instead of RSA keys. Default: false.",
                    Scalars.SWITCH,
                    Binaries::isEcdsa,
                    (b, on) -> on ? b.ecdsa() : b)
            .key(
                    "withoutDns",
                    "true",
                    "Whether kha skips the installation of CoreDNS. Default: false.",
                    Scalars.SWITCH,
                    b -> !b.hasDns(),
                    (b, on) -> on ? b.withoutDns() : b)
            .optional(
                    "dnsImage",
                    "registry.example.org/coredns:v1.12.1",
                    "The image of CoreDNS, a full name with a tag. Default: CoreDNS 1.12.1, or 1.7.0 before Kubernetes 1.21, from the repository of Kubernetes' images.",
                    Scalars.TEXT,
                    Binaries::dnsImage,
                    Binaries::dnsImage)
            .optional(
                    "flanneld",
                    "0.14.0",
                    "The version of flanneld to run as a systemd service, which keeps its network configuration in etcd. Requires network.flannel and Docker.",
                    Scalars.TEXT,
                    Binaries::flanneld,
                    Binaries::flanneld)
            .key(
                    "packages",
                    "[kubernetes, flannel]",
                    "Packages from the nodes' own repositories that install the Kubernetes binaries in /usr/bin. Requires programs: present.",
                    new ListCodec<>(Scalars.TEXT),
                    Binaries::packages,
                    (b, names) -> b.packages(names.toArray(String[]::new)))
            .optional(
                    "signedIn",
                    "pki",
                    "For an external CA: a directory on the machine that runs kha. kha writes certificate signing requests there, and reads the signed certificates from there. Default: kha signs the certificates.",
                    Scalars.PATH,
                    Binaries::signedIn,
                    Binaries::signedIn);

    private BinariesSettings() {}
}
