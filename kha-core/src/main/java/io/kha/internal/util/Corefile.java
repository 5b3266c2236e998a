package io.kha.internal.util;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The configuration of CoreDNS. An edit changes the servers of one zone, and keeps all other text with its comments. */
public record Corefile(String text) {
    /** The zone of all names that no other block has. */
    public static final String ROOT = ".";

    /** A comment, a quoted word, a word, or the end of a line. Braces count only as words of their own. */
    private static final Pattern TOKEN = Pattern.compile("#[^\\n]*+|\"(?:[^\"\\\\]++|\\\\.)*+\"|[^\\s#]++|\\n");

    /**
     * A server block.
     *
     * @param forward the words of its line that forwards all names, without a brace; none if it has no such line
     */
    private record Block(List<MatchResult> keys, List<MatchResult> forward, MatchResult close) {
        boolean serves(String zone) {
            return keys.stream()
                    .map(key -> key.group().replaceAll("^dns://|(:53)?,?$", "").replaceFirst("\\.$", ""))
                    .anyMatch(name -> name.equalsIgnoreCase(zone.equals(ROOT) ? "" : zone));
        }
    }

    /** The servers that the zone's block forwards to; none if it does not forward, or has no block. */
    public List<String> servers(String zone) {
        return block(zone).stream()
                .flatMap(block -> block.forward().stream().skip(2))
                .map(MatchResult::group)
                .toList();
    }

    /** Whether a block serves the zone on port 53. */
    public boolean has(String zone) {
        return block(zone).isPresent();
    }

    /** Whether the zone's block serves other zones or ports too, which an edit would change as well. */
    public boolean shares(String zone) {
        return block(zone).filter(block -> block.keys().size() > 1).isPresent();
    }

    /** Forwards a zone to these servers. A zone without a block gets one. */
    public Corefile forwarding(String zone, List<String> servers) {
        var line = ". " + String.join(" ", servers);
        var block = block(zone);
        if (block.isEmpty()) {
            return new Corefile(text + (text.isEmpty() || text.endsWith("\n") ? "" : "\n") + zone
                    + ":53 {\n    errors\n    cache 30\n    forward " + line + "\n}\n");
        }
        var words = block.get().forward();
        if (words.isEmpty()) {
            int close = block.get().close().start();
            return replaced(close, close, (text.charAt(close - 1) == '\n' ? "" : "\n") + "    forward " + line + "\n");
        }
        return servers(zone).equals(servers)
                ? this
                : replaced(words.get(1).start(), words.getLast().end(), line);
    }

    /** Removes the block of a zone. */
    public Corefile without(String zone) {
        return block(zone)
                .map(block -> {
                    int end = block.close().end();
                    return replaced(block.keys().getFirst().start(), text.startsWith("\n", end) ? end + 1 : end, "");
                })
                .orElse(this);
    }

    private Corefile replaced(int start, int end, String by) {
        return new Corefile(text.substring(0, start) + by + text.substring(end));
    }

    private Optional<Block> block(String zone) {
        var line = new ArrayList<MatchResult>();
        List<MatchResult> keys = List.of();
        List<MatchResult> forward = List.of();
        int depth = 0;
        for (var token : TOKEN.matcher(text).results().toList()) {
            var word = token.group();
            if (!List.of("\n", "{", "}").contains(word)) {
                if (!word.startsWith("#")) {
                    line.add(token);
                }
                continue;
            }
            if (depth == 0
                    && word.equals("\n")
                    && !line.isEmpty()
                    && line.getLast().group().endsWith(",")) {
                continue; // the keys go on in the next line
            }
            if (depth == 0 && !line.isEmpty()) {
                keys = List.copyOf(line);
                forward = List.of();
            } else if (depth == 1 && forward.isEmpty() && forwardsAll(line)) {
                forward = List.copyOf(line);
            }
            line.clear();
            depth += word.equals("{") ? 1 : word.equals("}") ? -1 : 0;
            var block = new Block(keys, forward, token);
            if (depth == 0 && word.equals("}") && block.serves(zone)) {
                return Optional.of(block);
            }
        }
        return Optional.empty();
    }

    /** kubeadm before 1.14 uses the plugin proxy, which takes the same words. */
    private static boolean forwardsAll(List<MatchResult> line) {
        return line.size() > 1
                && List.of("forward", "proxy").contains(line.get(0).group())
                && line.get(1).group().equals(ROOT);
    }
}
