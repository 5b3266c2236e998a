package io.kha.internal.definition;

import static io.kha.internal.definition.Scalars.NUMBER;
import static io.kha.internal.definition.Scalars.PATH;
import static io.kha.internal.definition.Scalars.TEXT;
import static io.kha.internal.definition.Scalars.word;

import io.kha.Etcd;
import io.kha.ExistingEtcd;
import io.kha.ExistingEtcd.Credentials;
import io.kha.Secret;

/** The keys for etcd. */
final class EtcdSettings {
    private static final Section<Credentials, Credentials> CREDENTIALS = Section.of(
                    () -> new Credentials("", "", Secret.of("")))
            .required(
                    "authority",
                    "{file: etcd-ca.crt}",
                    "The certificate of the CA that signed the etcd members' certificates.",
                    ContentCodec.CERTIFICATE,
                    Credentials::authority,
                    (all, authority) -> new Credentials(authority, all.certificate(), all.key()))
            .required(
                    "certificate",
                    "{file: etcd-client.crt}",
                    "The client certificate that the API servers present to etcd.",
                    ContentCodec.CERTIFICATE,
                    Credentials::certificate,
                    (all, certificate) -> new Credentials(all.authority(), certificate, all.key()))
            .required(
                    "key",
                    "{file: etcd-client.key}",
                    "The source of the client certificate's private key, such as {file: PATH}. The key itself must not be written here.",
                    ContentCodec.KEY,
                    Credentials::key,
                    (all, key) -> new Credentials(all.authority(), all.certificate(), key));

    private static final Section<ExistingEtcd, ExistingEtcd> EXISTING = Section.of(
                    () -> Etcd.existing(e -> e).existing().orElseThrow())
            .required(
                    "endpoints",
                    "[https://192.168.60.21:2379]",
                    "The client URLs of the etcd members.",
                    new ListCodec<>(TEXT),
                    ExistingEtcd::endpoints,
                    (etcd, urls) -> etcd.endpoints(urls.toArray(String[]::new)))
            .optional(
                    "credentials",
                    "{authority: {file: etcd-ca.crt}, certificate: {file: etcd-client.crt}, key: {file: etcd-client.key}}",
                    "The CA certificate, client certificate and key for etcd, which kha uploads to the masters. Default: the files that a master already has.",
                    new SectionCodec<>(CREDENTIALS),
                    ExistingEtcd::credentials,
                    (etcd, all) -> etcd.credentials(all.authority(), all.certificate(), all.key()))
            .key(
                    "caFile",
                    "/etc/ssl/etcd/ca.pem",
                    "The path of the etcd CA certificate on the masters. Default: /etc/kubernetes/pki/existing-etcd/ca.crt.",
                    TEXT,
                    ExistingEtcd::caFile,
                    ExistingEtcd::caFile)
            .key(
                    "certFile",
                    "/etc/ssl/etcd/client.pem",
                    "The path of the etcd client certificate on the masters. Default: /etc/kubernetes/pki/existing-etcd/client.crt.",
                    TEXT,
                    ExistingEtcd::certFile,
                    ExistingEtcd::certFile)
            .key(
                    "keyFile",
                    "/etc/ssl/etcd/client-key.pem",
                    "The path of the etcd client key on the masters. Default: /etc/kubernetes/pki/existing-etcd/client.key.",
                    TEXT,
                    ExistingEtcd::keyFile,
                    ExistingEtcd::keyFile);

    static final Section<Etcd, Etcd> ETCD = Section.of(Etcd::external)
            .optional(
                    "existing",
                    "{endpoints: [https://192.168.60.21:2379]}",
                    "An external etcd cluster that you manage yourself. With this key, no other key under etcd applies.",
                    new SectionCodec<>(EXISTING),
                    Etcd::existing,
                    (_, existing) -> Etcd.existing(_ -> existing))
            .key(
                    "stacked",
                    "true",
                    "Whether kubeadm runs etcd as a static pod on every master (stacked etcd). With stacked etcd, the only other etcd keys that apply are dataDir and extraArgs. Default: false.",
                    Scalars.SWITCH,
                    Etcd::isStacked,
                    // Beside existing, the other kind stays as a setting that the check refuses.
                    (etcd, stacked) ->
                            !stacked ? etcd : etcd.existing().isPresent() ? etcd.container() : Etcd.stacked())
            .key(
                    "members",
                    "[192.168.60.71, 192.168.60.72, 192.168.60.73]",
                    "The hosts that run etcd members. Default: the masters.",
                    HostSettings.HOSTS,
                    Etcd::members,
                    Etcd::members)
            .optional(
                    "mode",
                    "unit",
                    "How etcd members run: in Docker containers, or as systemd units. Default: container if the runtime is Docker, otherwise unit.",
                    word(container -> container ? "container" : "unit", true, false),
                    Etcd::inContainer,
                    (etcd, container) -> container ? etcd.container() : etcd.unit())
            .optional(
                    "image",
                    "quay.io/coreos/etcd:v3.5.36",
                    "The image of etcd, a full name with a tag. Only for members in containers. Default: quay.io/coreos/etcd 3.5, or 3.4 before Kubernetes 1.22.",
                    TEXT,
                    Etcd::image,
                    Etcd::image)
            .optional(
                    "programs",
                    "etcd-v3.6.14-linux-amd64",
                    "A directory with the etcd and etcdctl binaries on the machine that runs kha. Only for etcd members that run as systemd units.",
                    PATH,
                    Etcd::programs,
                    Etcd::programs)
            .key(
                    "dataDir",
                    "/var/lib/etcd",
                    "The data directory of each etcd member. Default: /var/lib/etcd.",
                    TEXT,
                    Etcd::dataDir,
                    Etcd::dataDir)
            .key(
                    "clientPort",
                    "2379",
                    "The port on which etcd serves clients. Default: 2379.",
                    NUMBER,
                    Etcd::clientPort,
                    Etcd::clientPort)
            .key(
                    "peerPort",
                    "2380",
                    "The port for traffic between etcd members. Default: 2380.",
                    NUMBER,
                    Etcd::peerPort,
                    Etcd::peerPort)
            .key(
                    "extraArgs",
                    "{snapshot-count: 5000}",
                    "Additional etcd flags. Write their names without leading dashes.",
                    MapCodec.FLAGS,
                    Etcd::extraArgs,
                    Etcd::extraArgs);

    private EtcdSettings() {}
}
