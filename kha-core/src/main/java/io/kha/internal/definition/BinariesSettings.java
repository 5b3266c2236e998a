package io.kha.internal.definition;

import io.kha.Binaries;

/** The keys for a cluster without kubeadm. */
final class BinariesSettings {
    static final Section<Binaries, Binaries> BINARIES = Section.of(Binaries::units)
            .key(
                    "environmentFiles",
                    "true",
                    "Whether flags are in /etc/etcd/etcd.conf and /etc/kubernetes/{config,apiserver,..} instead of the units. Default: false.",
                    Scalars.SWITCH,
                    Binaries::hasEnvironmentFiles,
                    (b, on) -> on ? b.environmentFiles() : b)
            .key(
                    "plainHttp",
                    "true",
                    "Whether etcd runs without TLS, and apiservers before 1.20 open port 8080. Whoever reaches these ports owns the cluster. Default: false.",
                    Scalars.SWITCH,
                    Binaries::isPlainHttp,
                    (b, on) -> on ? b.plainHttp() : b)
            .key(
                    "ecdsa",
                    "true",
                    "Whether new keys of certificates are made with ECDSA instead of RSA. Default: false.",
                    Scalars.SWITCH,
                    Binaries::isEcdsa,
                    (b, on) -> on ? b.ecdsa() : b)
            .key(
                    "withoutDns",
                    "true",
                    "Whether CoreDNS is left out. Default: false.",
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
                    "The version of a flanneld that runs as a unit, with its network in etcd. Needs the network flannel and Docker.",
                    Scalars.TEXT,
                    Binaries::flanneld,
                    Binaries::flanneld)
            .key(
                    "packages",
                    "[kubernetes, flannel]",
                    "Packages of the nodes' own repositories that bring the programs to /usr/bin. Needs programs: present.",
                    new ListCodec<>(Scalars.TEXT),
                    Binaries::packages,
                    (b, names) -> b.packages(names.toArray(String[]::new)))
            .optional(
                    "signedIn",
                    "pki",
                    "A folder on the machine that runs kha, for requests and the certificates that somebody else signs. Default: kha signs.",
                    Scalars.PATH,
                    Binaries::signedIn,
                    Binaries::signedIn);

    private BinariesSettings() {}
}
