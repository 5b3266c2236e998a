package io.kha.internal.recipe.base;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A host's distribution: its family decides how packages are called and installed. Steps name packages as Debian does.
 *
 * @param ids the distribution's name, then the names of those that it is like; empty if unknown
 * @param version the major version; 0 if unknown
 */
public record Distribution(List<String> ids, int version) {
    private static final Pattern ID = Pattern.compile("(?m)^ID=[\"']?([^\"'\\n]+)");
    private static final Pattern LIKE = Pattern.compile("(?m)^ID_LIKE=[\"']?([^\"'\\n]+)");
    private static final Pattern VERSION = Pattern.compile("(?m)^VERSION_ID=[\"']?(\\d{1,4})");

    /** Those of the family that do not say that they are like RHEL or Fedora, as openEuler. */
    private static final List<String> RED_HAT = List.of(
            "rhel",
            "fedora",
            "centos",
            "rocky",
            "almalinux",
            "ol",
            "amzn",
            "anolis",
            "alinux",
            "openeuler",
            "kylin",
            "tencentos");

    /** Distributions that count their releases in another way than RHEL, each with its first release that is as new as RHEL 8. */
    private static final Map<String, Integer> OWN_COUNT =
            Map.of("amzn", 3, "alinux", 3, "tencentos", 3, "fedora", 28, "openeuler", 20);

    /** The packages of the RHEL family with other names than in Debian; empty for those that the family does not need. */
    private static final Map<String, String> NAMES = Map.of(
            "conntrack", "conntrack-tools",
            "nginx-light", "nginx",
            "libnginx-mod-stream", "nginx-mod-stream",
            "containerd", "containerd.io",
            "docker.io", "docker-ce",
            "docker-cli", "docker-ce-cli",
            "etcd-server", "etcd",
            "etcd-client", "etcd",
            "apparmor", "");

    public static Distribution of(Seen seen) {
        var release = OsRelease.of(seen);
        var version = VERSION.matcher(release);
        return new Distribution(
                Stream.of(ID, LIKE) // its own name first, whatever the order in the file
                        .flatMap(names -> names.matcher(release).results())
                        .flatMap(m -> Stream.of(
                                m.group(1).strip().toLowerCase(Locale.ROOT).split("\\s+")))
                        .toList(),
                version.find() ? Integer.parseInt(version.group(1)) : 0);
    }

    /** Whether this is Debian itself. */
    public boolean isDebianItself() {
        return !ids.isEmpty() && ids.getFirst().equals("debian");
    }

    /** Whether this is a release of Debian itself up to a version; testing and sid have no version. */
    public boolean isDebianUpTo(int newest) {
        return isDebianItself() && version > 0 && version <= newest;
    }

    /** Whether dnf or yum installs packages. */
    public boolean isRedHat() {
        return !isDebian() && ids.stream().anyMatch(RED_HAT::contains);
    }

    public boolean isDebian() {
        return ids.contains("debian") || ids.contains("ubuntu");
    }

    /** The name of a distribution whose packages kha cannot install; empty if kha can, or if the name is unknown. */
    public String unsupported() {
        return ids.isEmpty() || isDebian() || isRedHat() ? "" : ids.getFirst();
    }

    /** Whether the host's systemd is older than 232, whose options kha's units and scripts use. */
    public boolean isTooOld() {
        return isRedHat() && version > 0 && version < OWN_COUNT.getOrDefault(ids.getFirst(), 8);
    }

    /** Whether packages are refused once their key has expired. rpm does that only with Sequoia (rpm#1598): from RHEL 10 and Fedora 38 on. */
    public boolean refusesExpiredKeys() {
        return !isRedHat() || (ids.getFirst().equals("fedora") ? version >= 38 : ids.contains("rhel") && version >= 10);
    }

    /** Whether the distribution has packages of its own for containers, and does not take Docker's for RHEL. */
    private boolean hasOwnContainers() {
        return ids.contains("amzn") || ids.contains("openeuler") || ids.contains("alinux") || ids.contains("anolis");
    }

    /** Adds Docker's repository, unless the distribution has such packages, or the host or the definition such a repository. */
    public List<Op> containerRepository(Set<String> files, Set<String> defined) {
        if (!isRedHat()
                || hasOwnContainers()
                || Stream.concat(files.stream(), defined.stream()).anyMatch(YumRepository::isDocker)) {
            return List.of();
        }
        var docker = dockerRepository();
        return List.of(NeededOps.written(docker.path(), "0644", Content.of(docker.text())));
    }

    /** Docker's repository for this host. That of CentOS 8 is frozen, and some distributions count their releases lower than RHEL. */
    public YumRepository dockerRepository() {
        return ids.getFirst().equals("fedora")
                ? YumRepository.docker("fedora", version)
                : version > 8 ? YumRepository.docker("centos", version) : YumRepository.docker("rhel", 8);
    }

    /** Whether the distribution's own containerd is known to be 2.0 or later. */
    public boolean hasContainerd2() {
        return (isDebianItself() && version >= 14) || (ids.indexOf("ubuntu") == 0 && version >= 22);
    }

    /** The name of a package here, given as in Debian; empty if the family does not need the package. */
    public String named(String debian) {
        if (!isRedHat()) {
            return debian;
        }
        if (hasOwnContainers() && debian.equals("containerd")) {
            return debian;
        }
        if (hasOwnContainers() && debian.equals("docker.io")) {
            return ids.contains("openeuler") ? "docker-engine" : "docker";
        }
        return NAMES.getOrDefault(debian, debian);
    }

    /** The reads for packages, given as in Debian: steps say what they read before they know the host. */
    public static Stream<Read<?>> reads(Stream<String> debian) {
        return debian.flatMap(name -> Stream.of(name, NAMES.getOrDefault(name, name)))
                .filter(name -> !name.isEmpty())
                .distinct()
                .map(Read.Package::new);
    }

    /** Whether a package is installed, given as in Debian. */
    public boolean has(Seen seen, String debian) {
        var name = named(debian);
        return name.isEmpty() || seen.get(new Read.Package(name)).installed();
    }

    /** Installs packages, given as in Debian, in the versions that the repositories prefer. */
    public Op.Install install(Collection<String> debian) {
        var names = debian.stream()
                .map(this::named)
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toMap(name -> name, _ -> "*", (a, _) -> a, TreeMap::new));
        return new Op.Install(names, false, isRedHat() ? Op.Install.RPM : "");
    }

    /** The packages that the definition gives a host of this family. */
    public List<String> packages(Host host, Cluster cluster) {
        var system = cluster.node(host).system();
        return Lists.concat(system.packages(), isRedHat() ? system.rhelPackages() : system.debianPackages());
    }

    /** Those of {@link #packages} that are not installed. */
    public List<String> missing(Seen seen, Cluster cluster) {
        return packages(seen.host(), cluster).stream()
                .filter(name -> !seen.get(new Read.Package(name)).installed())
                .toList();
    }
}
