package io.kha.internal.simulation.objects;

import io.kha.internal.simulation.faults.OpFailure;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** The objects of a Kubernetes cluster, as its etcd has them. Guarded by the fleet's lock. */
public final class ApiObjects {
    public static final String EXCEEDED = "etcdserver: mvcc: database space exceeded";

    private final TreeMap<String, ObjectNode> objects = new TreeMap<>();
    private final List<ObjectNode> deleted = new ArrayList<>();
    private final transient BooleanSupplier full;
    private long version = 100;
    private transient boolean changed; // in more than a resourceVersion, since the last round began
    private transient @Nullable Round last;

    /** A pod's token. It is signed by an issuer with a key, for the ServiceAccount with a UID, since a boot of the pod's node. */
    public record Token(String issuer, String key, String account, int boots, Instant due) {}

    /** By the UIDs of their pods. A directory stores them apart, where earlier releases ignore them. */
    public final transient Map<String, Token> tokens = new HashMap<>();

    private record Round(Object inputs, long writes, long end) {}

    public ApiObjects(BooleanSupplier full) {
        this.full = full;
    }

    /** Whether etcd has the alarm NOSPACE, under which objects can be read and deleted, but not written. */
    public boolean isFull() {
        return full.getAsBoolean();
    }

    @Nullable
    public ObjectNode get(String resource, String namespace, String name) {
        return objects.get(resource + "|" + namespace + "|" + name);
    }

    @Nullable
    public ObjectNode get(ApiPath path) {
        return objects.get(path.key());
    }

    public long version() {
        return version;
    }

    /** A time for an object. Only the order is true: the fleet's clock may stand still through a whole apply. */
    public String now() {
        return Instant.EPOCH.plusMillis(version).toString();
    }

    /**
     * Runs a round of the controllers, unless the last one changed nothing and nothing has changed since. Then it only moves the
     * resourceVersions on as that round did, so that answers are the same either way.
     *
     * @param inputs differs whenever anything differs that the controllers read besides these objects
     */
    public void reconcile(Object inputs, Runnable controllers) {
        long start = version;
        var round = last;
        if (!changed && round != null && round.end() == start && round.inputs().equals(inputs)) {
            for (var object : objects.values()) {
                long written = object.path("metadata").path("resourceVersion").asLong(0);
                if (written > start - round.writes()) {
                    ((ObjectNode) object.path("metadata"))
                            .put("resourceVersion", String.valueOf(written + round.writes()));
                }
            }
            version += round.writes();
        } else {
            changed = false;
            controllers.run();
        }
        last = new Round(inputs, version - start, version);
    }

    /** Stores an object, with the metadata that the API gives. */
    public ObjectNode put(ApiPath path, ObjectNode object) {
        if (isFull()) {
            throw new OpFailure(1, EXCEEDED);
        }
        var old = objects.get(path.key());
        var metadata = object.withObject("/metadata");
        metadata.put("name", path.name());
        if (!path.namespace().isEmpty()) {
            metadata.put("namespace", path.namespace());
        }
        version++;
        if (old == null) {
            metadata.put("uid", "00000000-0000-4000-8000-" + String.format("%012d", version));
            metadata.put("generation", 1);
            if (List.of("nodes", "pods").contains(path.resource())) {
                metadata.put("creationTimestamp", now());
            }
        } else {
            boolean same = old.path("spec").equals(object.path("spec"));
            metadata.set("uid", old.at("/metadata/uid"));
            if (old.path("metadata").has("creationTimestamp")) {
                metadata.set("creationTimestamp", old.at("/metadata/creationTimestamp"));
            }
            metadata.put("generation", old.at("/metadata/generation").asLong(0) + (same ? 0 : 1));
            FieldManagers.updated(old, object, now());
            if (old.equals(object)) {
                return old;
            }
            metadata.set("resourceVersion", old.path("metadata").get("resourceVersion"));
        }
        changed = changed || !object.equals(old);
        metadata.put("resourceVersion", String.valueOf(version));
        objects.put(path.key(), object);
        return object;
    }

    /** Stores an object of a snapshot as it is. */
    public void restore(String key, ObjectNode object) {
        changed = true;
        objects.put(key, object);
        version = Math.max(version, object.at("/metadata/resourceVersion").asLong(0));
    }

    public boolean remove(ApiPath path) {
        changed = true;
        if (path.resource().equals("namespaces")) {
            objects.keySet().removeIf(k -> k.split("\\|", -1)[1].equals(path.name()));
        }
        var gone = objects.remove(path.key());
        return gone != null && deleted.add(gone);
    }

    /** The objects that were removed since the last call. */
    List<ObjectNode> takeDeleted() {
        var taken = List.copyOf(deleted);
        deleted.clear();
        return taken;
    }

    /** Every object by its key. */
    public Map<String, ObjectNode> all() {
        return new TreeMap<>(objects);
    }

    /** All objects of a resource, of one namespace unless that is empty. */
    public List<ObjectNode> list(String resource, String namespace) {
        var prefix = namespace.isEmpty() ? resource + "|" : resource + "|" + namespace + "|";
        return List.copyOf(objects.subMap(prefix, prefix + Character.MAX_VALUE).values());
    }

    /** Replaces an object with a changed copy. Does nothing if there is no such object. */
    public void edit(ApiPath path, Consumer<ObjectNode> change) {
        var old = get(path);
        if (old != null) {
            var next = old.deepCopy();
            change.accept(next);
            put(path, next);
        }
    }
}
