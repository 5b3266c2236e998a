package io.kha.internal.model;

import io.kha.Secret;
import io.kha.internal.util.Lists;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a cluster has beyond its definition: the {@link SafeDefault}s of its first build, the key that kha has made for its Secrets,
 * the names that its files have, and its former service account issuers.
 *
 * <p>A definition alone counts as a new cluster's, so placements and reads cover all that can be on. The cluster of a
 * {@code Fleet} has what the masters show, and decisions follow that.
 *
 * @param defaults their stored names, sorted. Those of a later kha are kept too
 * @param keys one, or none before it is made; several if the masters disagree
 * @param names the names that the masters have derived from the content of the control plane's files, sorted
 * @param issuers the former issuers of service account tokens, sorted
 */
public record BuiltWith(List<String> defaults, List<Secret> keys, List<String> names, List<String> issuers) {
    /** The record on masters. Clusters that were adopted, or built before there was one, have none. */
    public static final String PATH = "/var/lib/kha/settings/defaults";

    public BuiltWith {
        defaults = defaults.stream().distinct().sorted().toList();
        keys = keys.stream().distinct().toList();
        names = names.stream().distinct().sorted().toList();
        issuers = issuers.stream().distinct().sorted().toList();
    }

    public BuiltWith(List<String> defaults, List<Secret> keys) {
        this(defaults, keys, List.of(), List.of());
    }

    /** The reverse of {@link #text}. */
    public static BuiltWith parse(String text, List<Secret> keys) {
        return new BuiltWith(
                Stream.of(text.split("\\s+"))
                        .filter(word -> word.matches("[a-z-]+"))
                        .toList(),
                keys);
    }

    public String text() {
        return String.join(" ", defaults);
    }

    public BuiltWith without(String stored) {
        return new BuiltWith(
                defaults.stream().filter(name -> !name.equals(stored)).toList(), keys, names, issuers);
    }

    public BuiltWith withIssuers(Collection<String> former) {
        return new BuiltWith(defaults, keys, names, List.copyOf(former));
    }

    public BuiltWith withNames(Collection<String> more) {
        return new BuiltWith(defaults, keys, Lists.concat(names, more), issuers);
    }

    public BuiltWith and(BuiltWith other) {
        return new BuiltWith(
                        Lists.concat(defaults, other.defaults),
                        Lists.concat(keys, other.keys),
                        names,
                        Lists.concat(issuers, other.issuers))
                .withNames(other.names);
    }
}
