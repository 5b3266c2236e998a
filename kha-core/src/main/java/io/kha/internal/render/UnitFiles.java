package io.kha.internal.render;

import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.releases.Release;
import io.kha.internal.util.FlagValues;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The unit of a program and the files with its settings. Each flag has a line of its own, for the diffs of plans. */
public final class UnitFiles {
    /** The first line of files that a reset removes, although other software has files of the same names. */
    public static final String HEAD = "# Written by kha for a cluster from binaries.\n";

    /** kubeadm's drop-in, which would start the kubelet in another way. A file here also hides that of a package. */
    public static final String KUBEADM_DROP_IN = "/etc/systemd/system/kubelet.service.d/10-kubeadm.conf";

    public static final String FLANNELD_SETTINGS = "/etc/sysconfig/flanneld";

    private static final String COMMON = "/etc/kubernetes/config";

    /** The flags that have variables of their own in the packages of 2015. */
    private static final Map<String, String> VARIABLES = Map.of(
            "apiserver/insecure-bind-address",
            "KUBE_API_ADDRESS",
            "apiserver/insecure-port",
            "KUBE_API_PORT",
            "apiserver/etcd-servers",
            "KUBE_ETCD_SERVERS",
            "apiserver/service-cluster-ip-range",
            "KUBE_SERVICE_ADDRESSES",
            "apiserver/admission-control",
            "KUBE_ADMISSION_CONTROL",
            "kubelet/address",
            "KUBELET_ADDRESS",
            "kubelet/hostname-override",
            "KUBELET_HOSTNAME");

    private UnitFiles() {}

    static boolean hasEnvironmentFiles(Cluster cluster) {
        return cluster.binaries().filter(Binaries::hasEnvironmentFiles).isPresent();
    }

    /** The path of the file that has a program's flags. */
    public static String flagFile(UnitProgram program, Cluster cluster) {
        if (!hasEnvironmentFiles(cluster)) {
            return program.unitPath();
        }
        return program == UnitProgram.FLANNELD ? FLANNELD_SETTINGS : "/etc/kubernetes/" + program.stem();
    }

    /** The paths of a program's files at which a host may have files of its own. */
    public static List<String> withPackagesNames(UnitProgram program, Cluster cluster) {
        return Lists.concat(
                List.of(program.unitPath(), flagFile(program, cluster)),
                program == UnitProgram.KUBELET ? List.of(KUBEADM_DROP_IN) : List.of(),
                hasEnvironmentFiles(cluster) ? List.of(COMMON) : List.of());
    }

    /** Whether the text of that file has an argument. */
    public static boolean has(String text, String argument, Cluster cluster) {
        var written = hasEnvironmentFiles(cluster) ? SystemdText.word(argument) : SystemdText.argument(argument);
        return Stream.of(" \\\n", "\"\n", "\n").anyMatch(end -> text.contains(written + end));
    }

    /**
     * The texts by their paths.
     *
     * @param path the program's file on the host
     */
    public static Map<String, String> of(
            UnitProgram program, String path, Cluster cluster, Host host, NodeFlags.Found found) {
        var flags = program.flags(cluster, host, found);
        var files = new TreeMap<String, String>();
        var arguments = new ArrayList<String>();
        if (hasEnvironmentFiles(cluster)) {
            if (program != UnitProgram.FLANNELD) {
                files.put(
                        COMMON,
                        HEAD + "KUBE_LOG_LEVEL=\"--v=0\"\nKUBE_MASTER=\"--master=https://"
                                + cluster.endpoint().hostPort() + "\"\n");
                arguments.addAll(
                        program == UnitProgram.PROXY
                                ? List.of("$KUBE_LOG_LEVEL", "$KUBE_MASTER")
                                : List.of("$KUBE_LOG_LEVEL"));
            }
            var text = new StringBuilder(HEAD);
            variables(program, flags).forEach((name, words) -> {
                text.append(name + "=\"" + words + "\"\n");
                arguments.add("$" + name);
            });
            files.put(flagFile(program, cluster), text.toString());
        } else {
            FlagValues.arguments(flags).forEach(flag -> arguments.add(SystemdText.argument(flag)));
        }
        var proxy = ApiserverProxy.of(cluster).filter(_ -> program == UnitProgram.APISERVER);
        var values = Map.of(
                "name",
                program.toString(),
                "version",
                found.held().orElse(program.version(cluster)),
                "path",
                path,
                "arguments",
                arguments,
                "environmentFiles",
                List.copyOf(files.keySet()),
                "proxy",
                proxy
                        .map(used -> Map.of(
                                "file", ProxyFiles.PACKAGES, "exceptions", ApiserverProxy.exceptions(used, cluster)))
                        .stream()
                        .toList(),
                "runtime",
                Runtimes.unit(cluster.runtime()),
                "http2",
                Release.of(cluster).joins());
        files.put(program.unitPath(), HEAD + Text.PROGRAM_UNIT.with(values));
        files.putAll(NodeFlags.files(program, cluster, host, found));
        if (program == UnitProgram.KUBELET) {
            files.put(KUBEADM_DROP_IN, HEAD);
        }
        return files;
    }

    private static Map<String, String> variables(UnitProgram program, Map<String, String> flags) {
        var rest = switch (program) {
            case APISERVER -> "KUBE_API_ARGS";
            case KUBELET -> "KUBELET_ARGS";
            case FLANNELD -> "FLANNEL_OPTIONS";
            default -> "KUBE_" + program.name() + "_ARGS";
        };
        var variables = new TreeMap<String, String>();
        flags.forEach((name, joined) -> FlagValues.split(joined)
                .forEach(value -> variables.merge(
                        VARIABLES.getOrDefault(program.stem() + "/" + name, rest),
                        SystemdText.word("--" + name + "=" + value),
                        (first, next) -> first + " \\\n    " + next)));
        return variables;
    }
}
