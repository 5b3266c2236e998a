package io.kha.internal.adoption;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Endpoint;
import io.kha.Kubeadm;
import io.kha.internal.render.KubeadmDocuments;
import io.kha.internal.render.Kubeconfig;
import io.kha.internal.render.NginxConfig;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.render.PoolKubelet;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The files in which kubeadm has left a node's own settings. */
public record NodeFiles(Seen seen) {
    public static final String FLAGS_PATH = "/var/lib/kubelet/kubeadm-flags.env";
    public static final String KUBELET_PATH = "/var/lib/kubelet/config.yaml";
    public static final Read.File FLAGS = Read.text(FLAGS_PATH);
    public static final Read.File KUBELET = Read.text(KUBELET_PATH);
    static final Read.File USUAL_FOLDER = Read.file(PkiFiles.USUAL);
    /** Where kubespray has kubeadm's patches. */
    static final Read.File PATCHES = Read.file("/etc/kubernetes/patches");

    /** What makes a kubelet of another installer one that kha can keep. */
    public static final String HAND_OVER =
            "move kubeadm, kubelet and kubectl to /usr/bin on these hosts, and start the kubelet with kubeadm's drop-in 10-kubeadm.conf";

    private static final Read.File ADMIN = Read.secret(Kubeconfig.ADMIN);
    private static final Read.File NGINX = Read.text(NginxConfig.PATH);
    static final Read.Certificates SERVING = new Read.Certificates(PkiFiles.FOLDER + "apiserver.crt");
    static final Read.Certificates AUTHORITY = new Read.Certificates(PkiFiles.CLUSTER_CA + PkiFiles.CERTIFICATE);

    /** The files with flags of the kubelet: kubeadm's, the operator's in each family of distributions, and the unit. */
    public static final List<Read<?>> KUBELET_FLAGS = Lists.concat(
            flagFiles(), KubeletCommand.WRITTEN, List.of(KubeletCommand.UNIT, KubeletCommand.KUBESPRAYS_FILE));

    private static final Pattern FLAG = Pattern.compile("(?<![^\\s\"'=])--([a-z][\\w-]*)");
    private static final Pattern GATES = Pattern.compile("--feature-gates[= ][\"']?(\\w[\\w=,]*)");
    private static final Pattern ARGUMENTS = Pattern.compile("(?m)^KUBELET_KUBEADM_ARGS=\"?(.*?)\"?\\s*$");

    public static List<Read<?>> reads(boolean master) {
        var reads = new ArrayList<Read<?>>(List.of(FLAGS, KUBELET, AUTHORITY, USUAL_FOLDER, PATCHES));
        reads.addAll(ForeignKubelet.READS);
        reads.addAll(HostSettings.READS);
        reads.add(Neighbours.READ);
        if (master) {
            reads.addAll(List.of(SERVING, NGINX, ADMIN));
            StaticPod.PROGRAMS.forEach(program -> reads.add(StaticPod.file(program)));
        }
        return reads;
    }

    /** The flags in kubeadm's file. */
    public SettingValues flagSettings() {
        var values = new TreeMap<String, String>();
        allFlags().forEach((flag, value) -> values.put("--" + flag, value));
        var own = new HashSet<>(values.keySet());
        chosen(allFlags()).keySet().forEach(flag -> own.remove("--" + flag));
        return new SettingValues(values, own, Set.of());
    }

    Map<String, String> allFlags() {
        return Documents.flags(ARGUMENTS
                .matcher(seen.text(FLAGS.path()))
                .results()
                .flatMap(line -> Stream.of(line.group(1).split("\\s+")))
                .toList());
    }

    /** The kubelet's flags that neither kubeadm nor kha would set by itself. */
    Map<String, String> kubeletFlags() {
        var flags = allFlags();
        flags.putAll(new ForeignKubelet(seen).flags());
        new ExtraArgs(seen).portable().forEach((flag, value) -> flags.merge(flag, value, ExtraArgs::both));
        return chosen(flags);
    }

    private Map<String, String> chosen(Map<String, String> flags) {
        flags.entrySet().removeIf(flag -> KubeadmsOwn.has("kubelet", flag.toString()));
        flags.remove("node-ip", seen.host().address());
        return flags;
    }

    /** The fields of a KubeletConfiguration. Only one that kubeadm has completed has {@code syncFrequency: 0s}. */
    public static SettingValues fieldSettings(JsonNode document) {
        var values = leaves("", document);
        var own = new HashSet<>(values.keySet());
        own.removeAll(
                leaves("", JsonTrees.JSON.valueToTree(chosenFields(document))).keySet());
        var lacking = KubeadmsOwn.always("KubeletConfiguration")
                .filter(name -> own.contains("syncFrequency") && !values.containsKey(name));
        return new SettingValues(values, own, lacking.collect(Collectors.toSet()));
    }

    private static Map<String, String> leaves(String path, JsonNode node) {
        var all = new TreeMap<String, String>();
        node.properties().forEach(field -> all.putAll(leaves(path + "/" + field.getKey(), field.getValue())));
        for (int i = 0; node.isArray() && i < node.size(); i++) {
            all.putAll(leaves(path + "/" + i, node.get(i)));
        }
        if (node.isValueNode() && !node.isNull() && !path.isEmpty()) {
            all.put(path.substring(1), asText(node));
        }
        return all;
    }

    /** The fields of the kubelet's file that somebody has chosen. */
    Map<String, Object> kubeletFields() {
        return chosenFields(kubeletDocument());
    }

    public JsonNode kubeletDocument() {
        return Documents.first(new ForeignKubelet(seen).config().orElse(seen.text(KUBELET.path())));
    }

    /** The file with the fields that kha has given the kubelet for its pool, if the kubelet has one. */
    public Optional<Read.File> poolFile() {
        return Optional.ofNullable(allFlags().get(PoolKubelet.DROP_INS))
                .filter(folder -> folder.startsWith(PoolKubelet.FOLDER))
                .map(folder -> Read.text(PoolKubelet.file(folder)));
    }

    /** The fields in that file. */
    Map<String, Object> poolFields() {
        return poolFile()
                .map(file -> Documents.without(
                        Documents.first(seen.text(file.path())), (path, _) -> path.matches("apiVersion|kind")))
                .orElse(Map.of());
    }

    public static Map<String, Object> chosenFields(JsonNode document) {
        var fields = KubeadmsOwn.chosen("KubeletConfiguration", document);
        fields.remove("resolvConf", "/run/systemd/resolve/resolv.conf"); // kubeadm decides that on each host
        return fields;
    }

    /** Puts the flags of the node's pool, imported {@link ExtraArgs} and {@link ReplacedFlags} into kubeadm's file, for the kubelet's next start. They change nothing that it has now. */
    public List<Op> withPoolFlags(Cluster cluster) {
        var flags = installersFlags();
        flags.putAll(new ReplacedFlags(seen).movable());
        flags.putAll(PoolKubelet.flags(
                cluster, seen.host(), cluster.node(seen.host()).kubeletArgs()));
        var imported = new TreeMap<>(KubeadmDocuments.flags(cluster, seen.host(), Kubeadm.Component.KUBELET));
        imported.keySet().retainAll(new ExtraArgs(seen).portable().keySet());
        imported.entrySet().removeAll(allFlags().entrySet());
        flags.putAll(imported);
        return with(flags);
    }

    /** The same for the flags that only an installer's files have. */
    public List<Op> withInstallersFlags() {
        return with(installersFlags());
    }

    private Map<String, String> installersFlags() {
        var flags = new ForeignKubelet(seen).flags();
        var has = allFlags();
        flags.entrySet().removeAll(has.entrySet());
        flags.values().removeIf(value -> !KubeletCommand.isPlain(value));
        flags.keySet().removeIf(flag -> flag.equals(PoolKubelet.TAINTS) && has.containsKey(flag)); // with the pool's
        return flags;
    }

    private List<Op> with(Map<String, String> flags) {
        var text = seen.text(FLAGS.path());
        var line = ARGUMENTS.matcher(text);
        if (flags.isEmpty() || !line.find()) {
            return List.of();
        }
        var kept = line.group(1)
                .replaceAll("--(" + String.join("|", flags.keySet()) + ")[= ]\\S*", "")
                .strip();
        var words = Stream.concat(Stream.of(kept), flags.entrySet().stream().map(flag -> "--" + flag))
                .collect(Collectors.joining(" "));
        var file = seen.get(FLAGS);
        return List.of(new Op.WriteFile(
                FLAGS.path(),
                file.mode(),
                file.owner(),
                Content.of(text.substring(0, line.start()) + "KUBELET_KUBEADM_ARGS=\"" + words.strip() + "\"\n"
                        + text.substring(line.end()).stripLeading())));
    }

    private static List<Read.File> flagFiles() {
        return Lists.concat(List.of(FLAGS), ExtraArgs.FILES);
    }

    private Stream<String> found(Pattern pattern, Read.File file) {
        return seen.text(file.path())
                .lines()
                .filter(line -> !line.strip().startsWith("#") && !line.strip().startsWith(";"))
                .flatMap(line -> pattern.matcher(line).results())
                .map(found -> found.group(1));
    }

    /** kubeadm takes its own flags out of its file when the kubelet loses them. */
    private Stream<String> flagNames(Read.File file) {
        return file.equals(FLAGS) ? chosen(allFlags()).keySet().stream() : found(FLAG, file);
    }

    /** The names of the flags that somebody has given the kubelet in {@link #KUBELET_FLAGS}. */
    public List<String> kubeletFlagNames() {
        return Stream.concat(
                        flagFiles().stream().flatMap(this::flagNames),
                        KubeletCommand.addedFlags(seen).keySet().stream())
                .toList();
    }

    /** Where these flags are set, for messages. */
    public List<String> placesOf(List<String> flags) {
        return flags.stream()
                .flatMap(flag -> {
                    var files = flagFiles().stream()
                            .filter(file -> flagNames(file).anyMatch(flag::equals))
                            .map(Read.File::path)
                            .toList();
                    return files.isEmpty() ? Stream.of("the kubelet's unit or its drop-ins") : files.stream();
                })
                .distinct()
                .toList();
    }

    /** The values of the kubelet's flag {@code feature-gates} in these files. */
    public List<String> kubeletGates() {
        return Stream.concat(
                        flagFiles().stream().flatMap(file -> found(GATES, file)),
                        Stream.ofNullable(KubeletCommand.addedFlags(seen).get("feature-gates")))
                .toList();
    }

    /** Whether the kubelet has arguments, but not kubeadm's. */
    public boolean ignoresKubeadm() {
        var command = KubeletCommand.of(seen);
        return command.hasArguments() && !command.line().contains(KubeletCommand.KUBEADMS);
    }

    /** Whether the kubelet would be the same with kha's program and unit. */
    public boolean takesKhasPrograms() {
        var command = KubeletCommand.of(seen).line();
        return !ignoresKubeadm() && (command.isEmpty() || command.contains("/usr/bin/kubelet"));
    }

    /** The text of a master's kubeconfig for administrators. */
    String adminKubeconfig() {
        var file = seen.get(ADMIN).secret();
        return file == null ? "" : file.revealText();
    }

    /** kha's proxy for the API, if a master has one. */
    Optional<Endpoint> proxy() {
        return NginxConfig.proxyPort(seen.text(NGINX.path())).map(Endpoint.nodeProxy()::port);
    }

    String apiserver(String flag) {
        return StaticPod.of(seen, "kube-apiserver").flags().getOrDefault(flag, "");
    }

    /** The apiserver's port; 0 if its manifest has none. */
    int port() {
        var port = apiserver("secure-port");
        return port.matches("\\d{1,5}") ? Integer.parseInt(port) : 0;
    }
}
