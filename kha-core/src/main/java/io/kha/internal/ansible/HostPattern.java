package io.kha.internal.ansible;

import io.kha.internal.definition.HostRange;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The hosts that one word of an inventory stands for, such as {@code rack[a:c]-[01:09:2]:2222} or {@code [fd00::21]:2222}. */
record HostPattern(List<String> names, Optional<String> port) {
    private static final Pattern BRACKETS_AND_PORT = Pattern.compile("\\[((?:[^]\\[]|\\[[^]]*])++)]:(\\d+)");
    // Ansible sees no port after a user, or after a range without a start.
    private static final Pattern WITH_PORT = Pattern.compile("((?:[^:@\\[]|\\[(?!:)[^]]*])++):(\\d+)");
    private static final Pattern RANGE =
            Pattern.compile("\\[(?:(\\d*):(\\d+)|([a-zA-Z]):([a-zA-Z]))(?::([1-9]\\d{0,8}))?]");
    private static final Pattern NAME = Pattern.compile("[\\w.:-]+|[\\w.-]+@[\\w.-]+");
    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
    private static final int LONGEST = 300;

    /** @throws IllegalArgumentException with the end of a sentence that begins with the word */
    static HostPattern of(String word, Limits limits) {
        if (word.length() > LONGEST) {
            throw new IllegalArgumentException("is too long for a name");
        }
        var withPort = Stream.of(BRACKETS_AND_PORT.matcher(word), WITH_PORT.matcher(word))
                .filter(form -> form.matches())
                .findFirst();
        var names = expand(withPort.map(form -> form.group(1)).orElse(word), limits);
        if (!NAME.matcher(names.getFirst()).matches()) {
            throw new IllegalArgumentException("is not a name or an address");
        }
        return new HostPattern(names, withPort.map(form -> form.group(2)));
    }

    private static List<String> expand(String text, Limits limits) {
        var range = RANGE.matcher(text);
        if (!range.find()) {
            return List.of(text);
        }
        var all = range.group(3) == null
                ? HostRange.expand("[" + (range.group(1).isEmpty() ? "0" : range.group(1)) + ":" + range.group(2) + "]")
                : IntStream.rangeClosed(LETTERS.indexOf(range.group(3)), LETTERS.indexOf(range.group(4)))
                        .mapToObj(i -> LETTERS.substring(i, i + 1))
                        .toList();
        if (all.isEmpty()) {
            throw new IllegalArgumentException("has a range that ends before it begins");
        }
        int step = range.group(5) == null ? 1 : Integer.parseInt(range.group(5));
        var start = text.substring(0, range.start());
        var ends = expand(text.substring(range.end()), limits);
        limits.entries.add((long) all.size() * ends.size());
        return IntStream.iterate(0, i -> i < all.size(), i -> i + step)
                .boxed()
                .flatMap(i -> ends.stream().map(end -> start + all.get(i) + end))
                .limit(Limits.MOST_HOSTS + 1L) // enough to be refused
                .toList();
    }
}
