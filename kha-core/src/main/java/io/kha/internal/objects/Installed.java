package io.kha.internal.objects;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** A line in the record of the objects that add-ons have or had. */
public record Installed(String addon, String kind, String path) {
    public static final String RECORD = "manifests";
    private static final Pattern LINE = Pattern.compile("([a-z0-9-]+) (\\w+) (" + Kinds.OBJECT_PATH + ")");

    /** The record of a cluster, by the objects' identities. Lines of another form are left out. */
    public static Map<String, Installed> of(List<String> lines) {
        var all = new LinkedHashMap<String, Installed>();
        lines.stream()
                .map(LINE::matcher)
                .filter(line -> line.matches())
                .map(line -> new Installed(line.group(1), line.group(2), line.group(3)))
                .forEach(each -> all.put(each.identity(), each));
        return all;
    }

    public static List<String> lines(Collection<Installed> all) {
        return all.stream()
                .map(each -> each.addon + " " + each.kind + " " + each.path)
                .sorted()
                .toList();
    }

    /** Whether other objects or data go with it. Such an object stays, also in the record, until its add-on is purged. */
    public boolean holdsData() {
        return ObjectName.WITH_DATA.contains(kind);
    }

    public String identity() {
        return Kinds.identity(path);
    }

    public ObjectName object() {
        return Kinds.name(kind, path);
    }

    @Override
    public String toString() {
        var object = object();
        return kind + " " + (object.namespace().isEmpty() ? "" : object.namespace() + "/") + object.name();
    }
}
