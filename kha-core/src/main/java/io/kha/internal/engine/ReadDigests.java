package io.kha.internal.engine;

import static io.kha.internal.util.JsonTrees.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kha.Host;
import io.kha.internal.util.Lists;
import io.kha.step.Fleet;
import io.kha.transport.ApiAnswer;
import io.kha.transport.CommandAnswer;
import io.kha.transport.ContainerState;
import io.kha.transport.Digests;
import io.kha.transport.FileState;
import io.kha.transport.ImageList;
import io.kha.transport.Read;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Digests of everything that a decision was based on. There is one for the step's own host, one for the other hosts and one for the API:
 * changes that a run made itself explain a difference in some of them, but not in the others.
 */
final class ReadDigests {
    private static final int PARTS = 3;
    private static final int LENGTH = 32;
    private static final int MOST_OTHER_READS = 14;

    /** For each number of them: all choices among 14 reads, and all pairs among 89. */
    private static final int TRIES = 4000;

    private static final List<String> PASSING = List.of("status", "resourceVersion", "managedFields");

    private static final String UNKNOWN = "changed";
    private static final String NOTHING = digestOf(Map.of());

    private record Answer(Host host, Read<?> read, Object value) {}

    private final Host own;
    private final Map<Host, Boolean> answering = new HashMap<>();
    private final List<Answer> answers = new ArrayList<>();

    ReadDigests(Host own) {
        this.own = own;
    }

    /** Notes whether a host answered. */
    void answers(Host host, boolean does) {
        answering.put(host, does);
    }

    /** Notes the answer to a read. */
    void saw(Host host, Read<?> read, Object answer) {
        answers.add(new Answer(host, read, answer));
    }

    /**
     * Computes the digests. This happens only when a step has something to do, because most have not. Reads that the step itself changes on
     * its host do not count: the plan's diff shows them.
     */
    String digest(Set<Read<?>> changes) {
        var seen = List.of(new TreeMap<String, String>(), new TreeMap<String, String>(), new TreeMap<String, String>());
        answering.forEach((host, does) -> seen.get(part(host)).put(host.name(), String.valueOf(does)));
        for (var a : answers) {
            if (!a.host().equals(own) || !changes.contains(a.read())) {
                seen.get(part(a.host())).put(key(a.host(), a.read()), text(a.read(), a.value()));
            }
        }
        return seen.stream().map(ReadDigests::digestOf).collect(Collectors.joining("-"));
    }

    /** The reads of the step's own host that count for the digests. */
    List<Read<?>> own(Set<Read<?>> changes) {
        return answers.stream()
                .filter(a -> a.host().equals(own) && !changes.contains(a.read()))
                .<Read<?>>map(Answer::read)
                .toList();
    }

    /**
     * Whether a host still gives the answers from which these digests were made. They do not say to which reads, and a decision makes others
     * when other hosts have got further. So this tries the reads that it has made now, with more and more candidates added or left out.
     */
    static boolean stillAnswers(String digests, Host host, Facts facts, List<Read<?>> made, List<Read<?>> candidates) {
        var all = new LinkedHashMap<>(Map.of(host.name(), "true"));
        for (var read : Lists.concat(made, candidates)) {
            Optional.ofNullable(facts.find(host, read)).ifPresent(a -> all.put(key(host, read), text(read, a)));
        }
        var keys = List.copyOf(all.keySet());
        var now = made.stream().map(read -> key(host, read)).collect(Collectors.toSet());
        return IntStream.rangeClosed(1, MOST_OTHER_READS)
                .anyMatch(count -> choices(keys, count).limit(TRIES).anyMatch(other -> {
                    var tried = new TreeMap<>(all);
                    tried.keySet().removeIf(key -> now.contains(key) == other.contains(key));
                    return digests.startsWith(digestOf(tried));
                }));
    }

    /** The ways to choose so many keys; those among the first keys come first. */
    private static Stream<List<String>> choices(List<String> keys, int count) {
        return count == 0
                ? Stream.of(List.of())
                : IntStream.range(count - 1, keys.size()).boxed().flatMap(last -> choices(
                                keys.subList(0, last), count - 1)
                        .map(earlier -> Lists.with(earlier, keys.get(last))));
    }

    private static String key(Host host, Read<?> read) {
        return host.name() + ' ' + read;
    }

    private static String digestOf(Map<String, String> part) {
        return Digests.sha256(part.toString().getBytes(StandardCharsets.UTF_8)).substring(0, LENGTH);
    }

    private int part(Host host) {
        return host.equals(own) ? 0 : host.equals(Fleet.API) ? 2 : 1;
    }

    /** Whether the digests have this format. Plans saved by the first releases have another one. */
    static boolean known(String digests) {
        return digests.split("-", -1).length == PARTS;
    }

    /**
     * Returns the digests of a step, ignoring the parts that a run may have changed when it changed these hosts. A change on any host may
     * also change the API.
     */
    static String after(String digests, String host, Set<String> changed) {
        if (changed.isEmpty() || !known(digests)) {
            return digests;
        }
        var parts = digests.split("-", -1);
        boolean own = changed.contains(host) || host.equals(Fleet.API.name());
        boolean others = changed.size() > 1 || !changed.contains(host);
        return String.join("-", own ? UNKNOWN : parts[0], others ? UNKNOWN : parts[1], UNKNOWN);
    }

    /** Whether a run has changed the step's own host since. */
    static boolean ownChanged(String digests) {
        return digests.startsWith(UNKNOWN);
    }

    /**
     * Whether the digests are equal, except for the parts that are known to have changed. A half-done step may no longer ask other hosts.
     *
     * @param stillAnswers whether the step's own host is as the earlier digests say, although it is asked other things now
     */
    static boolean same(String before, String now, Predicate<String> stillAnswers) {
        var old = before.split("-", -1);
        var fresh = now.split("-", -1);
        return old.length == fresh.length
                && IntStream.range(0, old.length)
                        .allMatch(i -> old[i].equals(UNKNOWN)
                                || old[i].equals(fresh[i])
                                || (ownChanged(before) && fresh[i].equals(NOTHING))
                                || (i == 0 && before.endsWith(UNKNOWN) && stillAnswers.test(before)));
    }

    private static String text(Read<?> read, Object answer) {
        if (answer instanceof FileState f) {
            return f.kind() + " " + f.mode() + " " + f.owner() + " " + f.sha256();
        } else if (answer instanceof CommandAnswer c) {
            var passing = read instanceof Read.Command command && command.passing();
            return c.exit() + " " + (passing ? "" : c.out());
        } else if (answer instanceof ImageList i) {
            return i.answers() + " " + new TreeSet<>(i.names());
        } else if (answer instanceof ContainerState c) {
            return c.exists() + " " + c.running() + " " + new TreeMap<>(c.labels());
        } else if (answer instanceof ApiAnswer a) {
            return a.status() + " " + lasting(a.body());
        }
        return answer.toString();
    }

    /** An object or list of the API without the fields that change by themselves. */
    private static String lasting(String body) {
        try {
            var tree = JSON.readTree(body);
            strip(tree);
            return tree.toString();
        } catch (JsonProcessingException e) {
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
