package io.kha.internal.render;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** containerd's settings for a registry, {@code hosts.toml}. containerd reads this file at every pull. */
public final class RegistryHosts {
    private static final Pattern MIRROR = Pattern.compile("\\s*\\[\\s*host\\s*\\.\\s*[\"']([^\"']+?)/*[\"']\\s*].*");
    private static final Pattern TABLE = Pattern.compile("\\s*\\[.*");

    private RegistryHosts() {}

    /** The path of a registry's file in a folder for registries. */
    public static String path(String folder, String registry) {
        return folder + "/" + registry + "/hosts.toml";
    }

    /**
     * Adds mirrors to a file's text, in a block before all others. Tables of others stay, also for the same mirror. A second merge changes
     * nothing.
     */
    public static String merge(String existing, List<String> mirrors) {
        var block = KhaBlock.in(existing);
        var theirs = mirrors(block.others());
        var lines = new ArrayList<String>();
        mirrors.stream().filter(mirror -> !theirs.contains(mirror)).forEach(mirror -> {
            lines.add("[host.\"" + mirror + "\"]");
            lines.add("  capabilities = [\"pull\", \"resolve\"]");
            if (overridesPath(mirror)) {
                lines.add("  override_path = true");
            }
        });
        return block.with(lines, RegistryHosts::firstTable);
    }

    /** Whether containerd would add another /v2 to an address. */
    public static boolean overridesPath(String mirror) {
        return mirror.matches("[^/]*//[^/]*/v2/.*");
    }

    /** The mirrors in a file's lines, in their order. */
    public static List<String> mirrors(List<String> lines) {
        return lines.stream()
                .map(MIRROR::matcher)
                .filter(line -> line.matches())
                .map(line -> line.group(1))
                .toList();
    }

    /** Whether others have given a file all these mirrors. */
    public static boolean hasOfOthers(String text, List<String> mirrors) {
        return !KhaBlock.isIn(text) && mirrors(text.lines().toList()).containsAll(mirrors);
    }

    /** The place before the first table, with the comments above it; settings of the whole file must stay before all tables. */
    private static int firstTable(List<String> lines) {
        int at = 0;
        while (at < lines.size() && !TABLE.matcher(lines.get(at)).matches()) {
            at++;
        }
        while (at > 0 && at < lines.size() && lines.get(at - 1).strip().startsWith("#")) {
            at--;
        }
        return at;
    }
}
