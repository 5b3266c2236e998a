package io.kha.internal.definition;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Texts with a range of numbers, as in Ansible's inventories: {@code w[08:10]} stands for w08, w09 and w10. */
public final class HostRange {
    /** As many nodes as Kubernetes supports. */
    static final int MOST = 5000;

    private static final Pattern RANGE =
            Pattern.compile("([^\\[\\]]{0,253})\\[([0-9]{1,9}):([0-9]{1,9})]([^\\[\\]]{0,253})");

    /** Looks like a range, unlike an IPv6 address in brackets, which has two colons at least. */
    private static final Pattern MEANT = Pattern.compile("\\[[0-9]+(?:[:-]|\\.\\.)[0-9]*(?::[0-9]+)?]");

    private HostRange() {}

    /**
     * Returns the texts that a text stands for: itself alone if it has no range.
     *
     * @throws IllegalArgumentException if the range is malformed; the message is the end of a sentence that begins with the text
     */
    public static List<String> expand(String text) {
        var range = RANGE.matcher(text);
        if (!range.matches()) {
            if (MEANT.matcher(text).find()) {
                throw new IllegalArgumentException("does not have exactly one range of the form [first:last]");
            }
            return List.of(text);
        }
        int first = Integer.parseInt(range.group(2));
        int last = Integer.parseInt(range.group(3));
        int width = range.group(2).startsWith("0") ? range.group(2).length() : 1;
        if (last < first) {
            throw new IllegalArgumentException("has a range that ends before it begins");
        }
        if (last - first >= MOST) {
            throw new IllegalArgumentException("stands for more than " + MOST + " hosts");
        }
        if (!padded(last, width).equals(range.group(3))) {
            throw new IllegalArgumentException("has leading zeros, but numbers of different lengths");
        }
        return IntStream.rangeClosed(first, last)
                .mapToObj(number -> range.group(1) + padded(number, width) + range.group(4))
                .toList();
    }

    /** The text for some members of a range, counted from 0 and also beyond its end. A text without a range stays. */
    static String part(String text, int from, int to) {
        var range = RANGE.matcher(text);
        if (!range.matches()) {
            return text;
        }
        int first = Integer.parseInt(range.group(2));
        int width = range.group(2).startsWith("0") ? range.group(2).length() : 1;
        var numbers = padded(first + from, width);
        return range.group(1)
                + (from == to ? numbers : "[" + numbers + ":" + padded(first + to, width) + "]")
                + range.group(4);
    }

    private static String padded(int number, int width) {
        var digits = Integer.toString(number);
        return "0".repeat(Math.max(0, width - digits.length())) + digits;
    }
}
