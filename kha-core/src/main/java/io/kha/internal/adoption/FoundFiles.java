package io.kha.internal.adoption;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.ConfigFile;
import io.kha.Diagnostic;
import io.kha.Hardening;
import io.kha.Kubeadm;
import io.kha.Kubeadm.Component;
import io.kha.Oidc;
import io.kha.internal.render.ApiserverProxy;
import io.kha.internal.render.AuditLog;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.render.KubeadmDocuments;
import io.kha.internal.render.Patches;
import io.kha.internal.util.DocumentText;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.FileState;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * Reads back the files that kha has written on a master, as the settings that they came from: files, configurations, patches, an issuer,
 * the audit policy and hardening. An apply deletes such files if the definition lacks them.
 */
public final class FoundFiles {
    private static final String PATCHES = ControlPlaneFiles.FOLDER + "patches-";

    private final Cluster found;
    private final Seen master;
    private final Kinds kinds;

    /** The master's files by their paths. */
    private final Map<String, FileState> files = new TreeMap<>();

    private final List<String> secret = new ArrayList<>();

    /** How the definition gave the files, by their paths on the master. */
    public record Kinds(
            Predicate<String> isSecret, Predicate<String> isCopy, BiPredicate<String, String> hadAutomaticMode) {}

    /** @param read the answers to {@link #reads} */
    public FoundFiles(Cluster found, NodeFiles master, List<Read.File> reads, Seen read, Kinds kinds) {
        this.kinds = kinds;
        this.found = found;
        this.master = master.seen();
        reads.stream().filter(file -> read.get(file).isFile()).forEach(file -> files.put(file.path(), read.get(file)));
    }

    /** The reads of the folders among the paths that kha has noted. */
    public static List<Read<?>> listings(Collection<String> noted) {
        return noted.stream()
                .filter(ControlPlaneFiles::isOne)
                .<Read<?>>map(FoundFiles::listing)
                .toList();
    }

    private static Read.Command listing(String folder) {
        return Read.command("ls", "-1", folder);
    }

    /** The reads of all files, given the answers to {@link #listings}. */
    public static List<Read.File> reads(Cluster found, Collection<String> noted, Seen listed) {
        return Stream.concat(
                        noted.stream()
                                .flatMap(path -> ControlPlaneFiles.isOne(path)
                                        ? listed.get(listing(path))
                                                .out()
                                                .lines()
                                                .map(name -> path + "/" + name)
                                        : Stream.of(path)),
                        policyPath(found).stream())
                .map(Read::secret)
                .toList();
    }

    private static Optional<String> policyPath(Cluster found) {
        return Optional.ofNullable(
                        found.kubeadm().extraArgs(Component.APISERVER).get("audit-policy-file"))
                .filter(path -> path.startsWith(AuditLog.POLICIES));
    }

    /** The definition with these settings, in place of the flags and volumes that follow from them. */
    public Cluster added(boolean hardened, Consumer<Diagnostic> warnings) {
        var kubeadm = settings();
        var admission = Documents.first(kubeadm.admissionConfig());
        var bare = withPolicy(found.with(c -> {
            c.kubeadm(hardened ? kubeadm.admissionConfig(withoutPodSecurity(admission)) : kubeadm);
            if (hardened) {
                c.hardening(hardening(admission));
            }
            files.keySet().stream()
                    .filter(path -> !ControlPlaneFiles.isOne(path))
                    .forEach(path -> c.system(s -> s.file(path, file(path))));
        }));
        // Twice, because a flag such as audit-policy-file makes kha leave out others.
        var cluster = withMissingFlags(withMissingFlags(bare));
        if (!secret.isEmpty()) {
            warnings.accept(Diagnostic.warning(
                            master.host().name(),
                            "the definition refers to these files as secrets",
                            "keep their copies beside the definition out of version control")
                    .withDetail(": ", String.join(", ", secret)));
        }
        return cluster;
    }

    /** Without flags. */
    private Kubeadm settings() {
        var kubeadm = patched();
        for (var program : ControlPlaneFiles.PROGRAMS) {
            kubeadm = withFiles(
                    kubeadm.withoutExtraArgs(program, kubeadm.extraArgs(program).keySet()), program);
        }
        return kubeadm;
    }

    private String text(String path) {
        return Objects.requireNonNull(state(path).secret()).revealText();
    }

    private FileState state(String path) {
        return Objects.requireNonNull(files.get(path));
    }

    private ConfigFile file(String path) {
        var mode = state(path).mode();
        // A text or a copy that became a secret would give the control plane's folder another name.
        boolean copy = kinds.isCopy().test(path);
        boolean plain = !copy && !kinds.isSecret().test(path) && (ControlPlaneFiles.isOne(path) || !mode.endsWith("0"));
        if (plain || text(path).isBlank()) { // a definition takes no empty secret
            return ConfigFile.text(text(path)).mode(mode);
        }
        secret.add(path);
        var content = Objects.requireNonNull(state(path).secret());
        var file = copy ? ConfigFile.copy(content) : ConfigFile.secret(content);
        return copy && kinds.hadAutomaticMode().test(path, mode) ? file : file.mode(mode);
    }

    private List<String> names(String folder) {
        return files.keySet().stream()
                .filter(path -> path.startsWith(folder + "/"))
                .map(path -> path.substring(folder.length() + 1))
                .toList();
    }

    /** A master may have the patches of several definitions. Its manifests tell which are in force. */
    private Kubeadm patched() {
        var all = new ArrayList<>(List.of(found.kubeadm()));
        for (var folder : files.keySet().stream()
                .filter(path -> path.startsWith(PATCHES))
                .map(path -> path.substring(0, path.lastIndexOf('/')))
                .distinct()
                .toList()) {
            var patches = new TreeMap<String, String>();
            names(folder).stream()
                    .filter(name -> !Patches.isOwn(name))
                    .forEach(name -> patches.put(name, text(folder + "/" + name)));
            boolean proxy = names(folder).contains(ApiserverProxy.PATCH)
                    && found.system()
                            .proxy()
                            .filter(its -> its.password().isEmpty())
                            .isPresent();
            all.add(found.kubeadm()
                    .withoutPatches(found.kubeadm().patches().keySet())
                    .patches(patches)
                    .apiserverProxy(proxy));
        }
        return all.stream()
                .min(Comparator.comparingLong(this::otherwisePatched))
                .orElseThrow();
    }

    private long otherwisePatched(Kubeadm kubeadm) {
        var patched = found.with(c -> c.kubeadm(kubeadm));
        return Patches.TARGETS.stream()
                .filter(pod -> Patches.differ(master.text(StaticPod.file(pod).path()), patched, pod))
                .count();
    }

    private Kubeadm withFiles(Kubeadm given, Component program) {
        var kubeadm = given;
        var others = new ArrayList<>(given.extraVolumes(program));
        for (var volume : given.extraVolumes(program)) {
            if (volume.mountPath().equals(ControlPlaneFiles.seenAt(program))) {
                for (var name : names(volume.hostPath())) {
                    kubeadm = withFile(kubeadm, program, name, volume.hostPath() + "/" + name);
                    others.remove(volume);
                }
            }
        }
        return kubeadm.extraVolumes(program, others);
    }

    private Kubeadm withFile(Kubeadm kubeadm, Component program, String name, String path) {
        if (!name.startsWith(ControlPlaneFiles.OWN)) {
            return kubeadm.file(program, name, file(path));
        }
        var flags = found.kubeadm().extraArgs(program);
        if (Kubeadm.path(program, name).equals(flags.get("oidc-ca-file"))) {
            var oidc = Oidc.issuer(flags.getOrDefault("oidc-issuer-url", ""))
                    .clientId(flags.getOrDefault("oidc-client-id", ""))
                    .ca(text(path))
                    .usernameClaim(flags.getOrDefault("oidc-username-claim", ""))
                    .usernamePrefix(flags.getOrDefault("oidc-username-prefix", ""))
                    .groupsClaim(flags.getOrDefault("oidc-groups-claim", ""));
            var prefix = flags.getOrDefault("oidc-groups-prefix", "");
            return kubeadm.oidc(prefix.isEmpty() && oidc.groupsClaim().isEmpty() ? oidc : oidc.groupsPrefix(prefix));
        }
        return switch (name.substring(ControlPlaneFiles.OWN.length())) {
            case "admission-control-config-file" -> kubeadm.admissionConfig(text(path));
            case "authentication-config" -> kubeadm.authenticationConfig(text(path));
            case "config" -> kubeadm.schedulerConfig(text(path));
            default -> kubeadm; // an issuer's authority, which follows from the authenticationConfig
        };
    }

    private static boolean isPodSecurity(JsonNode plugin) {
        return asText(plugin.path("name")).equals("PodSecurity");
    }

    private static Hardening hardening(JsonNode admission) {
        return Lists.stream(admission.path("plugins"))
                .filter(FoundFiles::isPodSecurity)
                .map(plugin -> Hardening.cis()
                        .podSecurity(asText(plugin.at("/configuration/defaults/enforce")))
                        .exempt(Lists.stream(plugin.at("/configuration/exemptions/namespaces"))
                                .map(JsonTrees::asText)
                                .filter(name -> !name.equals("kube-system"))
                                .toArray(String[]::new)))
                .findFirst()
                .orElse(Hardening.cis());
    }

    private static String withoutPodSecurity(JsonNode admission) {
        JsonNode rest = admission.deepCopy();
        if (rest.path("plugins") instanceof ArrayNode plugins) {
            plugins.removeAll()
                    .addAll(Lists.stream(admission.path("plugins"))
                            .filter(plugin -> !isPodSecurity(plugin))
                            .toList());
        }
        return rest.path("plugins").isEmpty() ? "" : DocumentText.json(rest);
    }

    /** The policy is set unless it is that of hardening. The volume of its log follows from it. */
    private Cluster withPolicy(Cluster cluster) {
        var policy = policyPath(found).filter(files::containsKey).map(this::text);
        if (policy.isEmpty()) {
            return cluster;
        }
        var log = found.kubeadm().extraArgs(Component.APISERVER).getOrDefault("audit-log-path", "");
        var folder = log.replaceFirst("/[^/]*$", "");
        var volumes = new ArrayList<>(cluster.kubeadm().extraVolumes(Component.APISERVER));
        volumes.remove(new Kubeadm.Volume(folder, folder, false));
        var own = policy.filter(text -> !text.equals(cluster.kubeadm().auditPolicy()));
        return cluster.with(
                c -> c.kubeadm(k -> k.auditPolicy(own.orElse("")).extraVolumes(Component.APISERVER, volumes)));
    }

    /** Adds the flags that the programs have and that a definition would not give them. */
    private Cluster withMissingFlags(Cluster cluster) {
        return cluster.with(c -> ControlPlaneFiles.PROGRAMS.forEach(program -> c.kubeadm(k -> {
            var flags = new TreeMap<>(found.kubeadm().extraArgs(program));
            KubeadmDocuments.flags(cluster, master.host(), program).forEach(flags::remove);
            flags.putAll(k.extraArgs(program));
            return k.extraArgs(program, flags);
        })));
    }
}
