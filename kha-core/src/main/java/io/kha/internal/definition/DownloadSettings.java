package io.kha.internal.definition;

import io.kha.Downloads;
import io.kha.internal.util.Shown;
import java.util.Map;

/** The keys for the downloads of programs. */
final class DownloadSettings {
    private static final String DIGEST = "1f8de130dfbd04de64978e7b852a7a547be1404956a366608276d2520b678670";

    static final Section<Downloads, Downloads> DOWNLOADS = Section.of(Downloads::defaults)
            .optional(
                    "mirror",
                    "https://files.example.org",
                    "The URL of a download mirror that has the directories dl.k8s.io, github.com, get.helm.sh and helm.cilium.io. Default: kha downloads from these sites directly.",
                    Scalars.TEXT,
                    downloads -> downloads.mirror(),
                    (downloads, address) -> downloads.mirror(address))
            .key(
                    "sites",
                    "{github.com: \"https://files.example.org/github\"}",
                    "A mirror URL for each individual download site. An entry here takes precedence over downloads.mirror.",
                    new MapCodec<>(Scalars.TEXT, site -> Shown.plain(site) + ": https://files.example.org/site"),
                    Downloads::sites,
                    (downloads, sites) -> with(downloads, sites, Downloads::site))
            .optional(
                    "user",
                    "kha",
                    "The user for basic authentication at the mirrors.",
                    Scalars.FLAG,
                    Downloads::user,
                    Downloads::user)
            .optional(
                    "password",
                    "{file: mirror-password}",
                    AccessSettings.PASSWORD,
                    ContentCodec.PASSWORD,
                    Downloads::password,
                    Downloads::password)
            .optional(
                    "proxy",
                    "http://proxy.example.org:3128",
                    "The HTTP proxy for downloads on the machine that runs kha. It is not stored in saved plans or the cluster's history. The proxy for the hosts is system.proxy. Default: the command uses HTTPS_PROXY and NO_PROXY.",
                    AccessSettings.PROXY,
                    Downloads::proxy,
                    Downloads::proxy)
            .key(
                    "versions",
                    "{etcd: 3.6.14}",
                    "The versions of etcd, cni, crictl, containerd, runc and helm to download. Default: versions that kha chooses for the Kubernetes release.",
                    new MapCodec<>(Scalars.TEXT, component -> Shown.plain(component) + ": 1.2.3"),
                    Downloads::versions,
                    (downloads, versions) -> with(downloads, versions, Downloads::version))
            .key(
                    "digests",
                    "{get.helm.sh/helm-v4.2.0-linux-arm64.tar.gz: " + DIGEST + "}",
                    "The expected SHA-256 digest of each download, keyed by the file's original URL, not the mirror's. Default: the digest pinned in kha, or else the digest in the project's checksum file.",
                    new MapCodec<>(Scalars.TEXT, file -> Shown.plain(file) + ": " + DIGEST),
                    Downloads::digests,
                    (downloads, digests) -> with(downloads, digests, Downloads::digest))
            .optional(
                    "bundle",
                    "prod.bundle",
                    "For air-gapped sites: a file written by `kha bundle`. kha then reads binaries, images, charts and remote manifests from this file.",
                    Scalars.PATH,
                    downloads -> downloads.bundle(),
                    (downloads, file) -> downloads.bundle(file));

    private DownloadSettings() {}

    private interface Setter {
        Downloads set(Downloads downloads, String key, String value);
    }

    private static Downloads with(Downloads downloads, Map<String, String> entries, Setter setter) {
        var with = downloads;
        for (var entry : entries.entrySet()) {
            with = setter.set(with, entry.getKey(), entry.getValue());
        }
        return with;
    }
}
