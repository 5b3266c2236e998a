package io.kha.internal.recipe.node;

import io.kha.AptPrograms;
import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.recipe.base.AptSource;
import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.recipe.base.HostFiles;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.OsRelease;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.host.RepositoriesPlaced;
import io.kha.internal.releases.AptPackages;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.userfiles.ArmouredKey;
import io.kha.internal.userfiles.KeyExpiry;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Watches the expiry of the keys that sign packages: those in the definition, and those that its repositories use on the hosts. */
public final class SigningKeys extends NamedCheck {
    private static final Duration NOTICE = Duration.ofDays(30);
    /** Where Kubernetes' manual puts the key. Read with everything else; a key in another file costs a further execution. */
    static final Read.File USUAL = Read.secret("/etc/apt/keyrings/kubernetes-apt-keyring.gpg");

    private static final Pattern PATH = Pattern.compile("/[!-~]+");

    public SigningKeys() {
        super("packages/keys", SigningKeys::checked);
    }

    /** A key that expires. Its place is a setting, or a file on hosts. */
    private record Key(String place, Instant end, Remedies remedy) {
        Key helped(Remedies other) {
            return new Key(place, end, other);
        }

        static Optional<Key> of(String place, String text, String remedy) {
            return KeyExpiry.of(text)
                    .map(end -> new Key(place, end, Remedies.manual(remedy).and(Remedy.APPLY.as(""))));
        }

        /** Keys may be binary, and only a secret is read as bytes. */
        static Optional<Key> in(Seen seen, String path, String remedy) {
            return Optional.of(path)
                    .filter(PATH.asMatchPredicate())
                    .map(file -> seen.get(Read.secret(file)).secret())
                    .flatMap(bytes -> of(path, ArmouredKey.of(bytes.reveal()), remedy));
        }

        boolean endsSoon(Instant now) {
            return end.isBefore(now.plus(NOTICE));
        }

        String what(Instant now) {
            var day = LocalDate.ofInstant(end, ZoneOffset.UTC);
            return "the signing key in " + place + (end.isAfter(now) ? " expires on " : " expired on ") + day;
        }

        String warning(Instant now) {
            return what(now) + (end.isAfter(now) ? ". From then on," : ", so")
                    + " apt and newer versions of rpm refuse new packages from its repository";
        }
    }

    /** Where the renewed key is. At pkgs.k8s.io all versions share one key, but those at their end of life keep its old expiry. */
    private static String download(Cluster cluster, AptPrograms apt) {
        return apt.uri().isPresent()
                ? "get the repository's renewed key"
                : "download the renewed key with `curl -fsSL -o kubernetes.asc "
                        + AptPackages.debUri(apt, Release.of(cluster).orNewest())
                        + "Release.key` (it is valid for all versions)";
    }

    private static Optional<Key> given(Cluster cluster) {
        return Artifacts.packages(cluster)
                .flatMap(apt -> apt.key()
                        .flatMap(key -> Key.of(
                                "programs.apt.key",
                                key,
                                download(cluster, apt) + ", set it as programs.apt.key, and apply")));
    }

    /** Read once for all hosts. */
    private static Optional<Key> given(Fleet fleet) {
        return fleet.cached(Key.class, () -> given(fleet.cluster()));
    }

    /** Whether the definition's key for Kubernetes' packages has expired. */
    static boolean hasExpired(Fleet fleet) {
        return given(fleet).filter(key -> !key.end().isAfter(fleet.now())).isPresent();
    }

    private static List<AptSource> sources(String name, String text) {
        return AptSource.in(Map.of("/etc/apt/" + name, text));
    }

    private static List<Key> ofDefinition(Cluster cluster) {
        var keys = new ArrayList<>(given(cluster).stream().toList());
        cluster.system()
                .repositories()
                .forEach((name, text) -> sources(name, text).stream()
                        .map(source -> Key.of(
                                "system.repositories." + name,
                                source.signedBy(),
                                "put the repository's renewed key into this file, and apply"))
                        .forEach(key -> key.ifPresent(keys::add)));
        return keys;
    }

    /** The host's own entry for Kubernetes' repository, if that names a key which kha does not write. */
    private static Optional<AptSource> ownEntry(Seen seen, Cluster cluster, AptPrograms apt) {
        return AptSource.in(HostFiles.of(seen)).stream()
                .filter(source ->
                        !Distribution.of(seen).isRedHat() && !source.file().equals(Names.APT_SOURCE))
                .filter(source -> source.isAt(AptPackages.debUri(apt, cluster.kubernetes())))
                .filter(source ->
                        !source.signedBy().isEmpty() && !source.signedBy().equals(KubernetesPackages.KEY))
                .findFirst();
    }

    private static Optional<Key> ownKey(Seen seen, AptSource entry, Cluster cluster, AptPrograms apt) {
        var remedy = download(cluster, apt)
                + ", set it as programs.apt.key, remove the host's own entry for this repository from " + entry.file()
                + ", and apply; or renew the key on the host";
        return Key.of(entry.file(), entry.signedBy(), remedy).or(() -> Key.in(seen, entry.signedBy(), remedy));
    }

    /** Refuses a host that needs Kubernetes' packages, if their key has expired. */
    static Optional<Decision> refusal(Seen seen, Fleet fleet, AptPrograms apt) {
        var cluster = fleet.cluster();
        return ownEntry(seen, cluster, apt)
                .map(entry -> ownKey(seen, entry, cluster, apt))
                .orElseGet(() -> given(fleet))
                .filter(key ->
                        !key.end().isAfter(fleet.now()) && Distribution.of(seen).refusesExpiredKeys())
                .map(key -> Reported.refused(
                        fleet,
                        seen.host().name(),
                        key.what(fleet.now()) + ", so the Kubernetes packages that the host needs cannot be verified",
                        key.remedy().or("if there is no renewed key yet, install from ", Remedy.PROGRAMS_ARCHIVE)));
    }

    /** The keys that the host's administrator has put there for repositories of the definition. */
    private static List<Key> ofHost(Seen seen, Cluster cluster) {
        var keys = new ArrayList<Key>();
        if (takesKubernetes(seen.host(), cluster) && cluster.programs() instanceof AptPrograms apt) {
            ownEntry(seen, cluster, apt)
                    .flatMap(entry -> ownKey(seen, entry, cluster, apt))
                    .ifPresent(keys::add);
        }
        RepositoriesPlaced.keyFiles(cluster)
                .forEach(path -> Key.in(seen, path, "replace this file on the host with the repository's renewed key")
                        .ifPresent(keys::add));
        return keys;
    }

    /** kha's copy on the host, if it is not the definition's key. */
    private static Optional<Key> outdatedCopy(Seen seen, Cluster cluster) {
        if (!takesKubernetes(seen.host(), cluster) || !(cluster.programs() instanceof AptPrograms apt)) {
            return Optional.empty();
        }
        var rpm = Distribution.of(seen).isRedHat();
        var path = rpm ? KubernetesPackages.RPM_KEY : KubernetesPackages.KEY;
        return apt.key()
                .filter(_ -> rpm
                        || AptSource.in(HostFiles.of(seen)).stream()
                                .anyMatch(s -> s.signedBy().equals(path)))
                .filter(key -> !key.equals(seen.text(path)))
                .flatMap(_ -> Key.of(path, seen.text(path), ""))
                .map(key ->
                        key.helped(Remedy.APPLY.as("apply a plan, which gives the host the key of the definition")));
    }

    private static boolean takesKubernetes(Host host, Cluster cluster) {
        return Artifacts.packages(cluster).isPresent() && Where.isNode(cluster, host);
    }

    /** The warnings of a plan. It renews kha's copies on the hosts, so these need none. */
    public static List<Diagnostic> warnings(Fleet fleet) {
        var hosts = new LinkedHashMap<Key, List<Host>>();
        ofDefinition(fleet.cluster()).forEach(key -> hosts.put(key, List.of()));
        for (var host : fleet.answering(new SigningKeys().hosts(fleet.cluster()))) {
            try {
                ofHost(fleet.seen(host), fleet.cluster())
                        .forEach(key -> hosts.merge(key, List.of(host), Lists::concat));
            } catch (UnknownRead _) {
                // A warning is not worth a further execution; verify reads that file.
            }
        }
        return hosts.entrySet().stream()
                .filter(key -> key.getKey().endsSoon(fleet.now()))
                .map(key -> Reported.warning(
                        fleet,
                        key.getValue().isEmpty()
                                ? fleet.cluster().name()
                                : key.getValue().stream()
                                        .map(Host::name)
                                        .distinct()
                                        .collect(Collectors.joining(", ")),
                        key.getKey().warning(fleet.now()),
                        key.getKey().remedy()))
                .toList();
    }

    private static List<Host> checked(Cluster cluster) {
        return RepositoriesPlaced.keyFiles(cluster).findAny().isPresent()
                ? cluster.hosts()
                : Artifacts.packages(cluster).isPresent() ? Where.nodes(cluster) : List.of();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(
                OsRelease.READS,
                List.of(
                        HostFiles.READ,
                        USUAL,
                        Read.text(KubernetesPackages.KEY),
                        Read.text(KubernetesPackages.RPM_KEY)),
                RepositoriesPlaced.keyFiles(scope.cluster()).map(Read::secret).toList());
    }

    @Override
    public List<Diagnostic> findings(Fleet fleet) {
        var cluster = fleet.cluster();
        var findings = new ArrayList<>(findings("", ofDefinition(cluster).stream(), fleet));
        for (var host : fleet.answering(hosts(cluster))) {
            var seen = fleet.seen(host);
            var keys = Stream.concat(ofHost(seen, cluster).stream(), outdatedCopy(seen, cluster).stream());
            findings.addAll(findings(host.name(), keys, fleet));
        }
        return findings;
    }

    private List<Diagnostic> findings(String host, Stream<Key> keys, Fleet fleet) {
        var now = fleet.now();
        return keys.distinct()
                .filter(key -> key.endsSoon(now))
                .map(key -> warning(fleet, host, key.warning(now), key.remedy()))
                .toList();
    }
}
