package io.kha.k8s.internal.cluster;

import io.kha.k8s.internal.objects.Kinds;
import io.kha.step.Seen;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** A line in the record of the objects that add-ons have or had. */
record Installed(String addon, String kind, String path) {
    static final String RECORD = "manifests";
    private static final Pattern LINE = Pattern.compile("([a-z0-9-]+) (\\w+) (" + Kinds.OBJECT_PATH + ")");

    /** The record of a cluster, by the objects' identities. Lines of another form are left out. */
    static Map<String, Installed> in(Seen api) {
        var all = new LinkedHashMap<String, Installed>();
        Records.all(api).getOrDefault(RECORD, List.of()).stream()
                .map(LINE::matcher)
                .filter(line -> line.matches())
                .map(line -> new Installed(line.group(1), line.group(2), line.group(3)))
                .forEach(each -> all.put(each.identity(), each));
        return all;
    }

    static List<String> lines(Collection<Installed> all) {
        return all.stream()
                .map(each -> each.addon + " " + each.kind + " " + each.path)
                .sorted()
                .toList();
    }

    /** Whether other objects or data go with it. Such an object stays, also in the record, until its add-on is purged. */
    boolean holdsData() {
        return List.of("CustomResourceDefinition", "Namespace", "PersistentVolume", "PersistentVolumeClaim")
                .contains(kind);
    }

    String identity() {
        return Kinds.identity(path);
    }

    /** Empty for an object that belongs to no namespace. */
    String namespace() {
        return Kinds.namespace(path);
    }

    String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    @Override
    public String toString() {
        return kind + " " + (namespace().isEmpty() ? "" : namespace() + "/") + name();
    }
}
