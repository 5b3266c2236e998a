package io.kha.internal.util;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.regex.Pattern;
import org.semver4j.Semver;

/**
 * A build of kha. Many builds share one Maven version, so the commit tells them apart.
 *
 * @param commit its first eight digits, and a {@code +} if the sources had uncommitted changes; empty if unknown
 * @param committed the commit's time as {@link Instant#toString} has it; empty if unknown
 */
public record Build(String version, String commit, String committed) {
    private static final Pattern STAMP = Pattern.compile("(\\S+) ([0-9a-f]{8})[0-9a-f]* (\\d{1,11})(\\+?)\\s*");

    /** This build. kha-core's pom writes the resource; a manifest could be that of a program that has kha in its own jar. */
    public static Build current() {
        try (var in = Build.class.getResourceAsStream("build.txt")) {
            return in == null
                    ? new Build("from its sources", "", "")
                    : parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Build parse(String stamp) {
        var parts = STAMP.matcher(stamp);
        if (!parts.matches()) {
            return new Build(stamp.split(" ", 2)[0], "", "");
        }
        var time = Instant.ofEpochSecond(Long.parseLong(parts.group(3)));
        return new Build(parts.group(1), parts.group(2) + parts.group(4), time.toString());
    }

    /** Two releases by version, other builds by the commit's time. False if that cannot be told. */
    public boolean isNewerThan(Build other) {
        // A clone keeps its version after a release, so that version says nothing of its age.
        boolean fromClone = version.endsWith("-SNAPSHOT") || other.version.endsWith("-SNAPSHOT");
        if (version.equals(other.version) || fromClone && !committed.isEmpty() && !other.committed.isEmpty()) {
            return !other.committed.isEmpty() && committed.compareTo(other.committed) > 0;
        }
        var own = Semver.parse(version);
        var others = Semver.parse(other.version);
        return own != null && others != null && own.isGreaterThan(others);
    }

    /** Such as {@code 0.1.0 (80b5873d, 2026-12-31)}, with the date in UTC; only the version if the commit is unknown. */
    @Override
    public String toString() {
        return commit.isEmpty()
                ? version
                : version + " (" + commit + ", " + committed.split("T", 2)[0] + ")";
    }
}
