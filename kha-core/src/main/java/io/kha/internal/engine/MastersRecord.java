package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.model.BuiltWith;
import io.kha.internal.model.ClusterParts;
import io.kha.internal.model.SafeDefault;
import io.kha.internal.render.AccountIssuers;
import io.kha.internal.render.ContentNames;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.Patches;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.util.Lists;
import io.kha.transport.FileState;
import io.kha.transport.Read;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds what a cluster was {@link BuiltWith}, from the last answers of its masters. They are asked in the executions that a call makes anyway. */
final class MastersRecord {
    private static final Read.File RECORD = Read.text(BuiltWith.PATH);
    private static final Read.File KEY = Read.secret(EncryptionConfig.KEY_PATH);
    private static final Read.File CONFIG = Read.secret(EncryptionConfig.PATH);

    /** A master with one of these is part of a cluster. kha writes the record before either. */
    private static final List<Read.File> IN_USE =
            List.of(Read.file(PkiFiles.TOKEN_KEY), Read.file("/etc/kubernetes/kubelet.conf"));

    private static final List<Read<?>> READS = Stream.<Read<?>>concat(Stream.of(RECORD, KEY, CONFIG), IN_USE.stream())
            .toList();

    private static final List<Read.File> ISSUERS =
            Lists.with(AccountIssuers.SOURCES.stream().map(Read::text).toList(), Read.file(AccountIssuers.CHANGING));

    private final Map<Host, BuiltWith> inUse = new LinkedHashMap<>();

    /** None is ever dropped, so that a file keeps its name while a restore wipes the masters. */
    private final Set<String> names = new HashSet<>();

    /** Each state of the files that tell a master's issuers. None is dropped, for the same reason. */
    private final Map<Host, Set<Map<String, String>>> issuerFiles = new HashMap<>();

    private Optional<BuiltWith> backup = Optional.empty();
    private @Nullable Cluster definition;
    private @Nullable Cluster built;
    private boolean stale;

    /** What each master is asked. */
    static List<Read<?>> reads(Cluster cluster) {
        return Lists.concat(READS, ISSUERS, ContentNames.reads(cluster));
    }

    /** Counts a backup that is being restored like a master. Its key replaces theirs. */
    void restoring(Optional<BuiltWith> restored) {
        backup = restored;
        stale = true;
    }

    void answered(Host host, Facts facts) {
        if (!READS.stream().allMatch(read -> facts.find(host, read) != null)) {
            return;
        }
        var before = inUse.get(host);
        if (IN_USE.stream().noneMatch(read -> file(host, read, facts).exists())) {
            inUse.remove(host);
        } else {
            var keys = Stream.of(CONFIG, KEY)
                    .flatMap(read -> Stream.ofNullable(file(host, read, facts).secret()))
                    .flatMap(file -> EncryptionConfig.ownKey(file).stream());
            var text = file(host, RECORD, facts).text();
            inUse.put(host, BuiltWith.parse(text == null ? "" : text, keys.toList()));
        }
        boolean more = names.addAll(ContentNames.SOURCES.stream()
                .flatMap(read -> Stream.ofNullable(file(host, read, facts).text()))
                .flatMap(ContentNames::in)
                .toList());
        if (inUse.containsKey(host) && ISSUERS.stream().allMatch(read -> facts.find(host, read) != null)) {
            var texts = ISSUERS.stream()
                    .filter(read -> file(host, read, facts).exists())
                    .collect(Collectors.toMap(
                            Read.File::path,
                            read -> Objects.requireNonNullElse(
                                    file(host, read, facts).text(), "")));
            more |= issuerFiles.computeIfAbsent(host, _ -> new HashSet<>()).add(texts);
        }
        if (more || !Objects.equals(before, inUse.get(host))) {
            stale = true;
        }
    }

    /** Forgets a host, so that another cluster's master gives this one neither its key nor its defaults. */
    void leaveOut(Host host) {
        issuerFiles.remove(host);
        if (inUse.remove(host) != null) {
            stale = true;
        }
    }

    private static FileState file(Host host, Read.File read, Facts facts) {
        return facts.find(host, read) instanceof FileState file ? file : FileState.ABSENT;
    }

    /** The definition with what its masters have shown. It is the same object until they show something else. */
    @SuppressWarnings("ReferenceEquality") // comparing whole definitions at every call would be slow
    Cluster on(Cluster cluster) {
        var same = cluster == definition;
        if (built == null || stale || !same) {
            var all = Stream.concat(backup.stream(), inUse.values().stream())
                    .reduce(BuiltWith::and)
                    .orElse(SafeDefault.ALL);
            var keys = backup.map(BuiltWith::keys).filter(it -> !it.isEmpty()).orElse(all.keys());
            definition = cluster;
            var found = new BuiltWith(all.defaults(), keys, all.names(), formerIssuers(all, cluster)).withNames(names);
            built = built != null && same && found.equals(ClusterParts.builtWith(built))
                    ? built
                    : ClusterParts.asBuilt(cluster, found);
            stale = false;
        }
        return built;
    }

    private List<String> formerIssuers(BuiltWith known, Cluster cluster) {
        var given = issuerFiles.values().stream()
                .flatMap(Set::stream)
                .flatMap(texts -> AccountIssuers.given(
                        path -> texts.getOrDefault(path, ""), texts.containsKey(AccountIssuers.CHANGING), cluster)
                        .stream());
        return Stream.concat(known.issuers().stream(), given)
                .filter(issuer -> !AccountIssuers.defined(cluster).contains(issuer))
                .toList();
    }

    /**
     * Steps and checks announce their reads for the definition alone. Returns them with the earlier names that paths have kept, and
     * the reads of the patches that former issuers need.
     */
    List<Read<?>> underKeptNames(Collection<Read<?>> announced) {
        var kept = definition == null ? Map.<String, String>of() : ContentNames.kept(on(definition));
        UnaryOperator<String> rename = text -> {
            for (var name : kept.entrySet()) {
                text = text.replace(name.getKey(), name.getValue());
            }
            return text;
        };
        List<Read<?>> patches = definition == null
                        || !announced.contains(RECORD)
                        || ClusterParts.builtWith(on(definition)).issuers().isEmpty()
                ? List.of()
                : Lists.with(
                        Patches.files(on(definition)).keySet().stream()
                                .<Read<?>>map(Read::text)
                                .toList(),
                        Read.text(ControlPlaneFiles.NOTE));
        return kept.isEmpty()
                ? patches
                : Stream.concat(patches.stream(), announced.stream().<Read<?>>map(read -> switch (read) {
                            case Read.File(var path, var depth) -> new Read.File(rename.apply(path), depth);
                            case Read.Command(var argv, var timeout, var passing) ->
                                new Read.Command(argv.stream().map(rename).toList(), timeout, passing);
                            default -> read;
                        }))
                        .toList();
    }
}
