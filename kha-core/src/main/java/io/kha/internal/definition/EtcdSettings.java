package io.kha.internal.definition;

import static io.kha.internal.definition.Scalars.NUMBER;
import static io.kha.internal.definition.Scalars.PATH;
import static io.kha.internal.definition.Scalars.TEXT;
import static io.kha.internal.definition.Scalars.word;

import io.kha.Etcd;
import java.util.Locale;

/** The keys for etcd. */
final class EtcdSettings {
    static final Section<Etcd, Etcd> ETCD = Section.of(Etcd::external)
            .key(
                    "stacked",
                    "true",
                    "Whether kubeadm runs etcd, as a static pod on every master. Only dataDir and extraArgs apply then. Default: false.",
                    Scalars.SWITCH,
                    Etcd::isStacked,
                    (etcd, stacked) -> stacked ? Etcd.stacked() : etcd)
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
                    "How members run: in Docker containers, or as systemd units. Default: container if the runtime is Docker, otherwise unit.",
                    word(m -> m.name().toLowerCase(Locale.ROOT), Etcd.Mode.CONTAINER, Etcd.Mode.UNIT),
                    etcd -> Section.unless(etcd.mode(), Etcd.Mode.AUTO),
                    (etcd, mode) -> mode == Etcd.Mode.CONTAINER ? etcd.container() : etcd.unit())
            .optional(
                    "image",
                    "quay.io/coreos/etcd:v3.5.36",
                    "The image of etcd, a full name with a tag. Only for members in containers.",
                    TEXT,
                    Etcd::image,
                    Etcd::image)
            .optional(
                    "programs",
                    "etcd-v3.6.14-linux-amd64",
                    "A folder with etcd and etcdctl on the machine that runs kha. Only for members that run as units.",
                    PATH,
                    Etcd::programs,
                    Etcd::programs)
            .key(
                    "dataDir",
                    "/var/lib/etcd",
                    "The folder for the data on every member's host. Default: /var/lib/etcd.",
                    TEXT,
                    Etcd::dataDir,
                    Etcd::dataDir)
            .key(
                    "clientPort",
                    "2379",
                    "The port for clients. Default: 2379.",
                    NUMBER,
                    Etcd::clientPort,
                    Etcd::clientPort)
            .key(
                    "peerPort",
                    "2380",
                    "The port for other members. Default: 2380.",
                    NUMBER,
                    Etcd::peerPort,
                    Etcd::peerPort)
            .key(
                    "extraArgs",
                    "{snapshot-count: 5000}",
                    "Further flags of etcd, with names without leading dashes.",
                    MapCodec.FLAGS,
                    Etcd::extraArgs,
                    Etcd::extraArgs);

    private EtcdSettings() {}
}
