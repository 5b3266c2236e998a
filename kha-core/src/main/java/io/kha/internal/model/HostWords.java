package io.kha.internal.model;

import io.kha.Host;
import io.kha.internal.util.Ip;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds normalised hosts by a word, which is a name or an address, in constant time. Names go first. */
public final class HostWords {
    private final Map<String, List<Host>> byName;
    private final Map<String, List<Host>> byAddress;

    public HostWords(List<Host> hosts) {
        byName = hosts.stream().collect(Collectors.groupingBy(Host::name));
        byAddress = hosts.stream().collect(Collectors.groupingBy(Host::address));
    }

    Stream<Host> all(String word) {
        var wanted = Ip.canonical(word.strip().toLowerCase(Locale.ROOT));
        return Stream.of(byName, byAddress).flatMap(hosts -> hosts.getOrDefault(wanted, List.of()).stream());
    }

    public Optional<Host> first(String word) {
        return all(word).findFirst();
    }

    boolean has(String word) {
        return first(word).isPresent();
    }
}
