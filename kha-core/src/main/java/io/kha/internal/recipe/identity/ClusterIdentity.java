package io.kha.internal.recipe.identity;

import io.kha.internal.pki.PemText;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.step.ParseCache;
import io.kha.internal.step.Source;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Read;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What tells a cluster from others of the same name.
 *
 * @param lineage the cluster's own random id, then those of the clusters from whose backups it was restored. Empty for a cluster of an
 *     earlier release that has had no apply since
 * @param authorities digests of the certificates that the cluster trusts, which stand in where an id is missing
 */
public record ClusterIdentity(List<String> lineage, Set<String> authorities) {
    public static final ClusterIdentity NONE = new ClusterIdentity(List.of(), Set.of());

    /** The file with the lineage, on every host. */
    public static final Read.File FILE = Read.text(Notes.IDENTITY);

    public static final List<Read.File> AUTHORITIES = Stream.of(CaFiles.CLUSTER, CaFiles.ETCD)
            .map(ca -> Read.text(ca.certificate()))
            .toList();

    private static final Pattern ID = Pattern.compile("\\b[0-9a-f]{32}\\b");

    /** What a host's files say. */
    public static ClusterIdentity of(Seen seen) {
        var texts = Stream.concat(Stream.of(FILE), AUTHORITIES.stream())
                .map(file -> seen.text(file.path()))
                .toList();
        return ParseCache.get(
                seen,
                List.of(ClusterIdentity.class, seen.host()),
                texts,
                all -> of(all.getFirst(), all.stream().skip(1)));
    }

    public static ClusterIdentity of(String lineage, Stream<String> authorities) {
        return new ClusterIdentity(
                ID.matcher(lineage).results().map(MatchResult::group).toList(),
                authorities
                        .flatMap(pem -> PemText.base64(pem, "CERTIFICATE"))
                        .map(base64 -> "ca-" + Content.of(base64).sha256().substring(0, 16))
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    /** The identity of a new cluster that begins with this one's data. */
    ClusterIdentity next(Source source) {
        var id = new byte[16];
        source.random().nextBytes(id);
        return new ClusterIdentity(Lists.concat(List.of(HexFormat.of().formatHex(id)), lineage), Set.of());
    }

    public Optional<String> id() {
        return lineage.stream().findFirst();
    }

    /** The text of {@link #FILE}. */
    public String text() {
        return String.join(" ", lineage) + "\n";
    }

    /** Whether both are known to be of different clusters. */
    public boolean differsFrom(ClusterIdentity other) {
        return id().isPresent() && other.id().isPresent() ? !id().equals(other.id()) : trustsOthers(other);
    }

    /** Whether a backup is known to be neither of this cluster nor of one that it was restored from. */
    public boolean isNotFrom(ClusterIdentity backup) {
        return id().isPresent()
                && backup.id().filter(id -> !lineage.contains(id)).isPresent();
    }

    /** Whether a backup has other CAs, and no ids tell if a rotation is the cause. */
    public boolean mayBeUnrelatedTo(ClusterIdentity backup) {
        return (id().isEmpty() || backup.id().isEmpty()) && trustsOthers(backup);
    }

    /** Whether both have authorities, and none in common. */
    public boolean trustsOthers(ClusterIdentity other) {
        return !authorities.isEmpty() && !other.authorities.isEmpty() && !sharesAuthority(other);
    }

    public boolean sharesAuthority(ClusterIdentity other) {
        return !Collections.disjoint(authorities, other.authorities);
    }

    /** How a plan names the cluster: by its id, else by its authorities. */
    public Stream<String> names() {
        return id().map(Stream::of).orElseGet(authorities::stream);
    }

    @Override
    public String toString() {
        return id().map(id -> "identity " + id.substring(0, 8)).orElse("no identity yet, recognized by its CA");
    }
}
