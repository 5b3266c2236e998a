package io.kha.internal.adoption;

import io.kha.internal.render.PkiFiles;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files in which kubeadm has left a node's own settings. */
public record NodeFiles(Seen seen) {
    static final Read.File FLAGS = Read.text("/var/lib/kubelet/kubeadm-flags.env");
    static final Read.File KUBELET = Read.text("/var/lib/kubelet/config.yaml");
    static final Read.Certificates SERVING = new Read.Certificates(PkiFiles.FOLDER + "apiserver.crt");
    static final Read.Certificates AUTHORITY = new Read.Certificates(PkiFiles.CLUSTER_CA + PkiFiles.CERTIFICATE);

    private static final Pattern ARGUMENTS = Pattern.compile("(?m)^KUBELET_KUBEADM_ARGS=\"?(.*?)\"?\\s*$");

    public static List<Read<?>> reads(boolean master) {
        var reads = new ArrayList<Read<?>>(List.of(FLAGS, KUBELET, AUTHORITY));
        if (master) {
            reads.add(SERVING);
            StaticPod.PROGRAMS.forEach(program -> reads.add(StaticPod.file(program)));
        }
        return reads;
    }

    /** The kubelet's flags that neither kubeadm nor kha would set by itself. */
    Map<String, String> kubeletFlags() {
        var flags = Documents.flags(ARGUMENTS
                .matcher(seen.text(FLAGS.path()))
                .results()
                .flatMap(line -> Stream.of(line.group(1).split("\\s+")))
                .toList());
        flags.entrySet().removeIf(flag -> KubeadmsOwn.has("kubelet", flag.toString()));
        flags.remove("node-ip", seen.host().address());
        return flags;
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
