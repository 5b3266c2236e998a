package io.kha.internal.objects;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * An object that does not meet the condition of a wait yet.
 *
 * @param namespace empty if the object has none, or if the wait knows only names
 * @param kind empty unless the object is a workload whose pods can be looked up
 * @param name empty if the state is about no single object
 * @param state what the object lacks, in words
 * @param cause why it lacks that, in words; empty if that is not known yet
 */
public record Unmet(String namespace, String kind, String name, String state, String cause) {
    /** Returns a state that is about no single object, such as a request that has failed. */
    public static Unmet of(String state) {
        return of("", state);
    }

    public static Unmet of(String name, String state) {
        return new Unmet("", "", name, state, "");
    }

    public static Unmet of(JsonNode object, String state) {
        var it = new Doc(object);
        return new Unmet(it.namespace(), "", it.name(), state, "");
    }

    /** Returns the state of a workload, with the reason why its pods cannot be created if it has one. */
    public static Unmet ofWorkload(String kind, JsonNode workload, String state) {
        var it = new Doc(workload);
        return new Unmet(
                it.namespace(),
                kind,
                it.name(),
                state,
                it.condition("ReplicaFailure").reasonAndMessage());
    }

    public Unmet because(String cause) {
        return new Unmet(namespace, kind, name, state, cause);
    }

    /** Returns the texts of all, with a separator between them. */
    public static String join(String separator, List<Unmet> all) {
        return all.stream().map(Unmet::toString).collect(Collectors.joining(separator));
    }

    /** Returns {@code namespace/Kind/name: state; cause}, without the parts that are empty. */
    @Override
    public String toString() {
        return nonEmpty("; ", nonEmpty(": ", nonEmpty("/", namespace, kind, name), state), cause);
    }

    private static String nonEmpty(String separator, String... parts) {
        return Stream.of(parts).filter(it -> !it.isEmpty()).collect(Collectors.joining(separator));
    }
}
