package io.kha.internal.inventory;

import io.kha.Cluster;
import io.kha.Downloads;
import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.RegistryLogin;
import io.kha.Wording;
import io.kha.internal.download.DownloadCache;
import io.kha.internal.download.Fetched;
import io.kha.internal.download.Network;
import io.kha.internal.download.Wanted;
import io.kha.internal.download.Watcher;
import io.kha.internal.model.ClusterParts;
import io.kha.internal.releases.ReleaseFile;
import io.kha.internal.remedy.Remedies;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;

/** Released files from the projects' sites or the definition's mirrors, by way of a cache. */
public final class ReleaseSites implements ReleaseSource {
    private final DownloadCache cache;

    public ReleaseSites(Path cache, Cluster cluster, Watcher watcher) {
        this.cache = new DownloadCache(
                cache, withLogins(network(cluster), cluster.downloads().orElseThrow()), watcher);
    }

    /** The proxy and the CAs of this machine. */
    public static Network network(Cluster cluster) {
        var network = Network.direct().in(ClusterParts.draft(cluster).downloadEnvironment());
        return cluster.downloads()
                .flatMap(Downloads::proxy)
                .map(network::through)
                .orElse(network);
    }

    private static Network withLogins(Network network, Downloads downloads) {
        if (downloads.user().isPresent()) {
            var login = new RegistryLogin(
                    downloads.user().get(), downloads.password().orElseThrow());
            var mirrors = new ArrayList<>(downloads.sites().values());
            downloads.mirror().ifPresent(mirrors::add);
            for (var mirror : mirrors) {
                network = network.login(URI.create(mirror), login);
            }
        }
        return network;
    }

    private static Wanted wanted(ReleaseFile file) {
        return file.digest()
                .map(digest -> Wanted.pinned(file.address(), digest))
                .orElseGet(() -> Wanted.listed(file.address(), file.checksums()));
    }

    @Override
    public boolean has(ReleaseFile file) {
        return cache.has(wanted(file));
    }

    /** Returns the file as it was released. */
    public Fetched fetch(ReleaseFile file) throws InterruptedException {
        return cache.fetch(wanted(file));
    }

    /** Asks the project's checksum file for a file's digest, also if that is pinned. */
    public String listed(ReleaseFile file) throws InterruptedException {
        return cache.listed(Wanted.listed(file.address(), file.checksums()));
    }

    /** Whoever fills a mirror needs the whole list. At a project's site, the first missing file tells of a wrong version. */
    @Override
    public void expect(Collection<ReleaseFile> files) throws InterruptedException {
        var missing = new ArrayList<String>();
        var checksums = false;
        for (var file : files) {
            try {
                fetch(file);
            } catch (KhaException e) {
                var address = DownloadCache.missing(e)
                        .filter(_ -> file.mirror().isPresent())
                        .orElseThrow(() -> e);
                boolean isChecksum = !address.equals(file.address());
                missing.add(address + (isChecksum ? ", with the checksum of " + file.name() : ""));
                checksums |= isChecksum;
            }
        }
        if (!missing.isEmpty()) {
            var headline = "the mirror lacks these files (status 404)";
            var remedy = "Check its address and the versions, or add them to it";
            var digest = checksums ? "A digest in downloads.digests takes the place of a checksum file." : "";
            var error = Remedies.of(remedy)
                    .orAfter(". ", digest)
                    .error(ErrorCode.DOWNLOAD_REFUSED, Wording.JAVA, "", headline, missing.toArray(String[]::new));
            var message = headline + ". " + remedy + ":\n  - " + String.join("\n  - ", missing) + "\n" + digest;
            throw KhaException.about(error, message.strip(), null);
        }
    }

    @Override
    public Got get(ReleaseFile file) throws InterruptedException {
        var fetched = fetch(file);
        return new Got(file.artifact().isArchive() ? cache.unpacked(fetched) : fetched.file(), fetched.sha256());
    }
}
