package io.kha.cli;

import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The folder that keeps downloads from one command to the next. */
final class Cache {
    @Option(
            names = "--cache",
            paramLabel = "DIR",
            description = "The directory that caches downloads. Default: kha in $XDG_CACHE_HOME, or else ~/.cache/kha.")
    private @Nullable Path folder;

    Path folder(Map<String, String> environment) {
        if (folder != null) {
            return folder;
        }
        var base = Path.of(environment.getOrDefault("XDG_CACHE_HOME", ""));
        return base.isAbsolute() // the XDG specification says to ignore others
                ? base.resolve("kha")
                : Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")), ".cache", "kha");
    }
}
