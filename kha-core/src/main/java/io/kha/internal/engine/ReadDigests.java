package io.kha.internal.engine;

import static io.kha.internal.util.JsonTrees.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kha.Host;
import io.kha.PlannedStep;
import io.kha.internal.shell.Sha256;
import io.kha.internal.util.Lists;
import io.kha.internal.util.TextDigest;
import io.kha.step.Fleet;
import io.kha.transport.ApiAnswer;
import io.kha.transport.CommandAnswer;
import io.kha.transport.ContainerState;
import io.kha.transport.FileState;
import io.kha.transport.ImageList;
import io.kha.transport.Read;
import java.lang.ref.SoftReference;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The reads that a decision used, as {@link PlannedStep#seen()} has them: for each host {@code NAME=DIGEST:READ:READ..}, separated by
 * spaces. A read is named by a short hash. Its answer has no digest of its own, from which a password could be guessed.
 */
final class ReadDigests {
    private static final int DIGEST_LENGTH = 32;
    private static final int ID_LENGTH = 10;
    private static final List<String> PASSING = List.of("status", "resourceVersion", "managedFields");

    /** In place of the digest and the reads of a step's own host, once a run has changed that host. */
    private static final String CHANGED = "changed";

    private final Facts facts;
    private final Map<Read<?>, String> ids = new HashMap<>();
    private final Map<Host, Set<Read<?>>> used = new LinkedHashMap<>();
    private final Map<List<String>, Map<Host, Set<Read<?>>>> decided = new HashMap<>();
    private final Map<ApiAnswer, SoftReference<byte[]>> texts = new WeakHashMap<>();

    ReadDigests(Facts facts) {
        this.facts = facts;
    }

    /** Begins the next decision. */
    void begin() {
        used.clear();
    }

    /** Notes that the decision depends on whether a host answers, and returns the reads that it has used there. */
    Set<Read<?>> asked(Host host) {
        return used.computeIfAbsent(host, _ -> new HashSet<>());
    }

    /** Ends a decision for a change. Reads that the step itself changes on its host do not count: the plan's diff shows them. */
    void end(String step, Host own, Set<Read<?>> changes) {
        asked(own).removeAll(changes);
        decided.put(List.of(step, own.name()), Map.copyOf(used));
        used.clear();
    }

    /** The step with the record of its last decision. Answers may have megabytes, so a plan's earlier passes get no digests. */
    PlannedStep recorded(PlannedStep step) {
        var hosts = new TreeMap<String, String>();
        Objects.requireNonNull(decided.get(List.of(step.id(), step.host())))
                .forEach((host, reads) -> hosts.put(host.name(), digest(host, reads)));
        return new PlannedStep(
                step.id(),
                step.title(),
                step.host(),
                step.reason(),
                step.ops(),
                step.open(),
                step.diff(),
                written(hosts),
                step.losses());
    }

    /** Of the text {@code true {ID=ANSWER, ID=ANSWER}}, which is never held whole. */
    private String digest(Host host, Collection<Read<?>> reads) {
        var byId = new TreeMap<String, Read<?>>();
        reads.forEach(read -> byId.put(id(read), read));
        var sha = Sha256.start();
        sha.update(((facts.silence(host) == null) + " {").getBytes(UTF_8));
        byId.forEach((id, read) -> {
            sha.update(((id.equals(byId.firstKey()) ? "" : ", ") + id + "=").getBytes(UTF_8));
            sha.update(bytes(read, facts.find(host, read)));
        });
        var digest = HexFormat.of().formatHex(sha.digest("}".getBytes(UTF_8))).substring(0, DIGEST_LENGTH);
        return String.join(":", Lists.concat(List.of(digest), byId.keySet()));
    }

    /** Many steps use the same answers of the API. Their texts are kept while the heap has room. */
    private byte[] bytes(Read<?> read, @Nullable Object answer) {
        var kept = answer instanceof ApiAnswer api ? texts.get(api) : null;
        var bytes = kept == null ? null : kept.get();
        if (bytes == null) {
            bytes = text(read, answer).getBytes(UTF_8);
            if (answer instanceof ApiAnswer api) {
                texts.put(api, new SoftReference<>(bytes));
            }
        }
        return bytes;
    }

    private String id(Read<?> read) {
        return ids.computeIfAbsent(read, _ -> TextDigest.of(read.toString()).substring(0, ID_LENGTH));
    }

    /** Empty before format 4, which did not name the reads. */
    private static Map<String, String> byHost(String seen) {
        return Stream.of(seen.split(" "))
                .map(entry -> entry.split("=", 2))
                .filter(entry -> entry.length == 2)
                .collect(Collectors.toMap(entry -> entry[0], entry -> entry[1], (first, _) -> first, TreeMap::new));
    }

    private static String written(Map<String, String> hosts) {
        return hosts.entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
    }

    /**
     * What still binds a step after a run has changed these hosts. Any change can show in the API, and a change of one of the other hosts
     * in all of them, as in the members of etcd.
     */
    static String after(PlannedStep step, Set<String> changed) {
        if (changed.isEmpty()) {
            return step.seen();
        }
        var own = step.host();
        var hosts = byHost(step.seen());
        hosts.remove(Fleet.API.name());
        if (!changed.equals(Set.of(own))) {
            hosts.keySet().retainAll(Set.of(own));
        }
        if (changed.contains(own) || own.equals(Fleet.API.name())) {
            hosts.put(own, CHANGED);
        }
        return written(hosts);
    }

    /** Whether a run has changed the step's own host since. */
    static boolean ownChanged(PlannedStep step) {
        return CHANGED.equals(byHost(step.seen()).get(step.host()));
    }

    /** The first host that gives other answers than a saved step has recorded. A half-done step may no longer ask other hosts. */
    Optional<String> differing(String saved, PlannedStep now, Map<String, Host> hosts) {
        var before = byHost(saved);
        var fresh = byHost(now.seen());
        if (before.remove(now.host(), CHANGED)) {
            before.keySet().retainAll(fresh.keySet());
        }
        before.entrySet().removeAll(fresh.entrySet());
        before.entrySet().removeIf(it -> stillAnswers(hosts.get(it.getKey()), it.getValue()));
        return before.keySet().stream().findFirst();
    }

    /** A decision makes other reads when the run has got further, so the recorded ones are looked up. */
    private boolean stillAnswers(@Nullable Host host, String recorded) {
        var named = Set.copyOf(List.of(recorded.split(":")));
        return host != null
                && recorded.equals(digest(
                        host,
                        facts.asked(host).stream()
                                .filter(read -> named.contains(id(read)))
                                .toList()));
    }

    private static String text(Read<?> read, @Nullable Object answer) {
        return switch (answer) {
            case FileState f -> f.kind() + " " + f.mode() + " " + f.owner() + " " + f.sha256();
            case CommandAnswer c -> {
                var passing = read instanceof Read.Command command && command.passing();
                yield c.exit() + " " + (passing ? "" : c.out());
            }
            case ImageList i -> i.answers() + " " + new TreeSet<>(i.names());
            case ContainerState c ->
                c.exists() + " " + c.running() + " " + new TreeMap<>(c.labels())
                        + String.join(" ", Lists.concat(c.command(), c.environment()));
            case ApiAnswer a -> a.status() + " " + lasting(a.body());
            case null, default -> String.valueOf(answer);
        };
    }

    /** An object or list of the API without the fields that change by themselves. */
    private static String lasting(String body) {
        try {
            var tree = JSON.readTree(body);
            strip(tree);
            return tree.toString();
        } catch (JacksonException _) {
            return body;
        }
    }

    private static void strip(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.remove(PASSING);
        }
        node.forEach(ReadDigests::strip);
    }
}
