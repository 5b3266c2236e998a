package io.kha.internal.recipe.state;

import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.OsRelease;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.PackageState;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Keeps a host's package manager from updating packages. It needs no repository, which may be gone. */
public final class HeldPackages {
    private static final Read.File DNF = Read.text("/etc/dnf/dnf.conf");
    private static final Read.File YUM = Read.text("/etc/yum.conf");

    /** The list of the section {@code main}. A second line with the same key would replace it. */
    private static final Pattern EXCLUDED =
            Pattern.compile("(?ms)^\\[main\\](?:(?!^\\[).)*^exclude(?:pkgs)?[ \\t]*=([^\\n]*)");

    private HeldPackages() {}

    public static List<Read<?>> reads(List<String> names) {
        return Lists.concat(
                OsRelease.READS,
                List.of(DNF, YUM),
                names.stream().map(Read.Package::new).toList());
    }

    /** Holds those of the packages that are installed. */
    public static List<Op> ops(List<String> names, Seen seen) {
        var held = new LinkedHashMap<Read<?>, Object>();
        var loose = names.stream()
                .filter(name ->
                        state(name, seen).installed() && !state(name, seen).held())
                .toList();
        if (loose.isEmpty() || Distribution.of(seen).isRedHat()) {
            return loose.isEmpty() ? List.of() : excluded(loose, seen);
        }
        loose.forEach(name -> held.put(
                new Read.Package(name), new PackageState(state(name, seen).version(), true)));
        return List.of(HostScript.of("hold-packages").with(loose).attached(Duration.ofMinutes(11), Map.copyOf(held)));
    }

    private static PackageState state(String name, Seen seen) {
        return seen.get(new Read.Package(name));
    }

    /** dnf has no holds without a plugin. */
    private static List<Op> excluded(List<String> names, Seen seen) {
        var path = (seen.get(DNF).exists() || !seen.get(YUM).exists() ? DNF : YUM).path();
        var text = seen.text(path);
        var list = EXCLUDED.matcher(text);
        var has = list.find() ? List.of(list.group(1).split("[\\s,]+", -1)) : null;
        var more = String.join(
                " ",
                names.stream().filter(it -> has == null || !has.contains(it)).toList());
        var main = text.contains("[main]") ? text : "[main]\n" + text;
        var wanted = has == null
                ? main.replaceFirst("(?m)^\\[main\\].*", "$0\nexclude=" + more)
                : text.substring(0, list.end()) + " " + more + text.substring(list.end());
        return more.isEmpty() ? List.of() : List.of(NeededOps.rewritten(seen, path, wanted));
    }
}
