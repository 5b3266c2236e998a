package io.kha.internal.model;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Ports of one protocol, written as {@code 443/tcp} or {@code 30000-32767/udp}. */
public record PortRange(int first, int last, String protocol) {
    private static final Pattern FORM = Pattern.compile("([1-9][0-9]{0,4})(?:-([1-9][0-9]{0,4}))?/(tcp|udp)");

    /** Empty if the text is no such range. */
    public static Optional<PortRange> of(String text) {
        var parts = FORM.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int first = Integer.parseInt(parts.group(1));
        int last = parts.group(2) == null ? first : Integer.parseInt(parts.group(2));
        return first <= last && last <= 65535
                ? Optional.of(new PortRange(first, last, parts.group(3)))
                : Optional.empty();
    }

    public boolean covers(PortRange other) {
        return protocol.equals(other.protocol) && first <= other.first && other.last <= last;
    }

    public boolean overlaps(PortRange other) {
        return protocol.equals(other.protocol) && first <= other.last && other.first <= last;
    }

    /** The parts of this range that are in none of the others, in order. */
    public Stream<PortRange> without(List<PortRange> others) {
        return others.stream()
                .filter(this::overlaps)
                .findFirst()
                .map(other -> Stream.of(
                                new PortRange(first, other.first - 1, protocol),
                                new PortRange(other.last + 1, last, protocol))
                        .filter(part -> part.first <= part.last)
                        .flatMap(part -> part.without(others)))
                .orElseGet(() -> Stream.of(this));
    }

    @Override
    public String toString() {
        return first + (first == last ? "" : "-" + last) + "/" + protocol;
    }
}
