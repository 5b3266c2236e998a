package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.Kubeadm.Component;
import io.kha.internal.model.ClusterParts;
import io.kha.internal.util.FlagValues;
import io.kha.internal.util.Matches;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.node.StringNode;

/**
 * The issuers of service account tokens that the API servers accept. The first one signs. Pods hold tokens of former issuers, so those
 * follow the definition's own until it names them in {@code stopAccepting}.
 */
public final class AccountIssuers {
    public static final String FLAG = "service-account-issuer";

    private static final String MANIFEST = "/etc/kubernetes/manifests/kube-apiserver.yaml";
    private static final List<String> UNIT = List.of(UnitProgram.APISERVER.unitPath(), "/etc/kubernetes/apiserver");
    private static final String NOTE = "/var/lib/kha/settings/" + SettingGroup.APISERVER;
    private static final List<String> DOCUMENTS =
            List.of("/etc/kubernetes/kha-init.yaml", "/etc/kubernetes/kha-init-copy.yaml");

    /** The marker file of an unfinished change of the API server's settings. */
    public static final String CHANGING = "/var/lib/kha/unfinished-settings-" + SettingGroup.APISERVER;

    /** The files of a master that tell its issuers, besides {@link #CHANGING}. */
    public static final List<String> SOURCES = Stream.of(List.of(MANIFEST, NOTE), UNIT, DOCUMENTS)
            .flatMap(List::stream)
            .toList();

    private static final Pattern LINE = Pattern.compile("(?m)^( *(?:- )?)[\\\\\"']*--" + FLAG + "=.*\n");

    private AccountIssuers() {}

    /** The issuer without a setting. Before Kubernetes 1.20 there is none. */
    public static List<String> usual(Cluster cluster) {
        return cluster.kubernetes().atLeast(1, 20)
                ? List.of("https://kubernetes.default.svc." + cluster.dnsDomain())
                : List.of();
    }

    public static List<String> defined(Cluster cluster) {
        var given = cluster.kubeadm().extraArg(Component.APISERVER, FLAG);
        return given.isEmpty() ? usual(cluster) : given;
    }

    /** The definition's issuers, and then the former ones. */
    public static List<String> of(Cluster cluster) {
        var all = new LinkedHashSet<>(defined(cluster));
        ClusterParts.builtWith(cluster).issuers().stream()
                .filter(former -> cluster.kubernetes().atLeast(1, 22)
                        && !cluster.kubeadm().stopAccepting().contains(former)
                        && !isPatched(former, cluster))
                .forEach(all::add);
        return List.copyOf(all);
    }

    /** Whether a patch of the user's gives the API server this issuer. With an issuer twice, it would not start. */
    private static boolean isPatched(String issuer, Cluster cluster) {
        return cluster.kubeadm().patches().values().stream()
                .anyMatch(patch -> values(FLAG, patch).contains(issuer));
    }

    /** A component's {@code extraArgs}, with the former issuers. */
    public static Map<String, String> extraArgs(Cluster cluster, Component component) {
        var flags = new TreeMap<>(cluster.kubeadm().extraArgs(component));
        if (component == Component.APISERVER && of(cluster).size() > 1) {
            flags.put(FLAG, FlagValues.join(FLAG, of(cluster)));
        }
        return flags;
    }

    /** The values of a flag in a manifest, a unit or an environment file, without lines that are commented out. */
    public static List<String> values(String flag, String text) {
        return Matches.of(Pattern.compile("--" + flag + "=([^\\s\"'\\\\]+)"), text.replaceAll("(?m)(^|\\s)#.*", ""))
                .map(value -> value.replace("%%", "%")) // as a unit has it
                .toList();
    }

    /** The issuers in the file that has an API server's flags. */
    public static List<String> in(String text, Cluster cluster) {
        var values = values(FLAG, text);
        return values.isEmpty() ? usual(cluster) : values;
    }

    /**
     * The issuers that kha has given a master, and that it still has. What was set by hand does not count, or it would spread.
     *
     * @param files the texts of {@link #SOURCES}
     * @param changing whether the manifest may already sign with an issuer that the state file lacks
     */
    public static List<String> given(UnaryOperator<String> files, boolean changing, Cluster cluster) {
        if (cluster.binaries().isPresent()) {
            return values(FLAG, String.join("\n", UNIT.stream().map(files).toList()));
        }
        var manifest = files.apply(MANIFEST);
        if (SOURCES.stream().map(files).allMatch(String::isEmpty)) {
            return List.of(); // a new master gets its keys before any of these
        }
        var running = in(manifest, cluster);
        return Stream.concat(
                        noted(files, cluster).stream(), running.stream().limit(changing && !manifest.isEmpty() ? 1 : 0))
                .filter(issuer -> manifest.isEmpty() || running.contains(issuer))
                .toList();
    }

    private static List<String> noted(UnaryOperator<String> files, Cluster cluster) {
        var note = files.apply(NOTE);
        var document =
                DOCUMENTS.stream().map(files).filter(text -> !text.isEmpty()).findFirst();
        var lines = note.isEmpty()
                ? document.filter(text -> text.contains(FLAG)).flatMap(text -> SettingLines.in(text, cluster)).stream()
                        .flatMap(settings -> settings.lines(SettingGroup.APISERVER).stream())
                : note.lines();
        return lines.filter(line -> SettingLines.name(line).equals("--" + FLAG))
                .findFirst()
                .map(line -> FlagValues.split(line.substring(line.indexOf('=') + 1)))
                .orElse(usual(cluster));
    }

    /**
     * The text of a manifest, a unit or an environment file in which the API server accepts one more issuer, after those that it has.
     * Empty unless each flag has a line of its own.
     */
    public static Optional<String> with(String issuer, String text, Cluster cluster) {
        if (values(FLAG, text).isEmpty()) { // it is read as having the usual one
            var usual = Matcher.quoteReplacement("--" + FLAG + "=" + String.join("", usual(cluster)));
            text = text.replaceFirst("(?m)^( *- )kube-apiserver\n", "$0$1" + usual + "\n");
        }
        var whole = text;
        var word = "--" + FLAG + "=" + issuer;
        var line = cluster.binaries().isEmpty()
                ? new StringNode(word).toString()
                : (UnitFiles.hasEnvironmentFiles(cluster) ? SystemdText.word(word) : SystemdText.argument(word))
                        + " \\";
        return LINE.matcher(text)
                .results()
                .reduce((_, later) -> later)
                .map(last ->
                        whole.substring(0, last.end()) + last.group(1) + line + "\n" + whole.substring(last.end()));
    }
}
