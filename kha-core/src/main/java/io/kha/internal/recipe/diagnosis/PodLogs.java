package io.kha.internal.recipe.diagnosis;

import io.kha.internal.recipe.diagnosis.Item.Kind;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;

/** The logs of the system's containers, also of those that have ended. Users' pods are left out. */
final class PodLogs {
    private static final List<String> NAMESPACES =
            List.of("kube-system", "kube-flannel", "calico-system", "tigera-operator", "cilium");

    private static final String FOLDER = "/var/log/pods/";

    /** The kubelet has them at NAMESPACE_POD_UID/CONTAINER/ATTEMPT.log, so neither the runtime nor crictl is needed. */
    static final Listing FILES = new Listing(
            NAMESPACES.stream().map(name -> FOLDER + name + "_*/*/*.log*").toList());

    /** Docker is asked itself: its log driver may write no files, and old kubelets do not name the namespace in their folders. */
    static final Read.Command DOCKER = Read.passing("docker", "ps", "--all", "--format", "{{.Names}}");

    private static final Pattern OF_KUBELET =
            Pattern.compile("k8s_(?!POD_)([a-z0-9-]+)_([a-z0-9][a-z0-9.-]*)_([a-z0-9-]+)_([a-z0-9-]+)_(\\d+)");

    private static final int MOST = 60;
    private static final int OF_ONE_CONTAINER = 3;

    private PodLogs() {}

    /** Takes the newest logs from the answers to {@link #FILES} and {@link #DOCKER}. */
    static List<Item> of(String files, String containers) {
        var all = new LinkedHashMap<String, Item>();
        containers.lines().forEach(container -> {
            var part = OF_KUBELET.matcher(container);
            if (container.matches("kha-[a-z]+")) {
                all.put(container, fromDocker("containers/" + container + ".log", container));
            } else if (part.matches() && NAMESPACES.contains(part.group(3))) {
                var name = "pods/" + part.replaceFirst("$3_$2_$4/$1/$5.log");
                all.put(name, fromDocker(name, container));
            }
        });
        for (var file : FILES.files(files)) {
            var name = "pods/" + file.path().substring(FOLDER.length());
            if (!name.endsWith(".gz")) {
                all.putIfAbsent(name, Item.of(name, Kind.LOG, file));
            }
        }
        var counts = new HashMap<String, Integer>();
        var newest = new ArrayList<Item>();
        for (var item : all.values()) {
            var container = item.name().substring(0, item.name().lastIndexOf('/'));
            if (counts.merge(container, 1, Integer::sum) <= OF_ONE_CONTAINER && newest.size() < MOST) {
                newest.add(item);
            }
        }
        return newest;
    }

    private static Item fromDocker(String name, String container) {
        return new Item(
                name, Kind.OUTPUT, List.of("docker", "logs", "--timestamps", "--tail=3000", container), Item.LARGEST);
    }
}
