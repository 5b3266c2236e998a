package io.kha.internal.releases;

import io.kha.Cluster;
import io.kha.Downloads;
import io.kha.internal.model.Charts;
import io.kha.internal.step.Inventory;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An artifact in one version and for one architecture, as a definition downloads it. */
public record ReleaseFile(Artifact artifact, String version, Architecture architecture, Downloads downloads) {
    /** The file of a cluster that downloads. */
    public static ReleaseFile of(Cluster cluster, Artifact artifact, Architecture architecture) {
        var downloads = cluster.downloads().orElseThrow();
        var version = downloads.versions().getOrDefault(artifact.toString(), artifact.version(cluster.kubernetes()));
        return new ReleaseFile(artifact, version, architecture, downloads);
    }

    /** The files that earlier releases of kha took in its place; none if the definition sets the version. */
    public List<ReleaseFile> earlier() {
        return artifact.earlierVersions(version).stream()
                .filter(_ -> !downloads.versions().containsKey(artifact.toString()))
                .map(older -> new ReleaseFile(artifact, older, architecture, downloads))
                .toList();
    }

    /** This file, unless only an {@link #earlier} one is at hand, as in the bundle of an earlier kha. */
    public ReleaseFile orEarlier(Predicate<ReleaseFile> atHand) {
        return Stream.concat(Stream.of(this), earlier().stream())
                .filter(atHand)
                .findFirst()
                .orElse(this);
    }

    /** The same for the files of an inventory. */
    public ReleaseFile in(Inventory inventory) {
        return orEarlier(file -> file.isIn(inventory));
    }

    /** Whether the inventory has this file. */
    public boolean isIn(Inventory inventory) {
        return inventory.downloaded().digests().containsKey(id());
    }

    /** The address at the project's site without {@code https://}, which names the file wherever it comes from. */
    public String id() {
        return artifact.address(version, architecture);
    }

    /** The last part of the address, as checksum files have it. */
    public String name() {
        return id().substring(id().lastIndexOf('/') + 1);
    }

    public URI address() {
        return at(id());
    }

    /** The address of the project's file with the SHA-256. */
    public URI checksums() {
        return at(artifact.checksums(version, architecture));
    }

    /** The SHA-256 that the definition gives or kha knows; empty if only the checksum file tells. */
    public Optional<String> digest() {
        return Optional.ofNullable(downloads.digests().get(id())).or(() -> PinnedDigests.of(id()));
    }

    /** The paths of its programs in the archive, by their names in an inventory. The CNI plugins are whatever their archive has. */
    public Map<String, String> programs() {
        return switch (artifact) {
            case CNI -> Map.of();
            case ETCD -> programs("", name().replace(".tar.gz", "/"), "etcd", "etcdctl", "etcdutl");
            case CONTAINERD -> programs(Artifacts.RUNTIME, "bin/", "containerd", "containerd-shim-runc-v2", "ctr");
            case RUNC -> programs(Artifacts.RUNTIME, "", "runc");
            case HELM -> Map.of(Charts.HELM, "linux-" + architecture + "/helm");
            default -> programs("", "", artifact.toString());
        };
    }

    private static Map<String, String> programs(String prefix, String folder, String... names) {
        return Stream.of(names).collect(Collectors.toMap(prefix::concat, folder::concat));
    }

    private String site() {
        return id().substring(0, id().indexOf('/'));
    }

    /** The address that takes the place of its site; empty if it comes from the site itself. */
    public Optional<String> mirror() {
        return Optional.ofNullable(downloads.sites().get(site()))
                .or(() -> downloads.mirror().map(all -> all + "/" + site()));
    }

    private URI at(String official) {
        return URI.create(mirror().orElse("https://" + site()) + official.substring(site().length()));
    }

    @Override
    public String toString() {
        return artifact + " " + version + (artifact.isChart() ? "" : " for " + architecture);
    }
}
