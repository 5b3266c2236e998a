package io.kha;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.kha.internal.util.Shown;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.semver4j.Semver;

/** A Kubernetes version, such as {@code 1.36.2}. Ordered like semantic versions. Immutable and thread-safe. */
public final class Version implements Comparable<Version> {
    private static final Pattern FORM = Pattern.compile("v?[0-9]+\\.[0-9]+\\.[0-9]+(-[0-9A-Za-z.-]+)?");

    private final Semver semver;

    private Version(Semver semver) {
        this.semver = semver;
    }

    /**
     * Parses a version: {@code 1.36.2}, {@code v1.36.2} or a pre-release such as {@code 1.37.0-rc.1}.
     *
     * @throws IllegalArgumentException if the text has another form
     */
    @JsonCreator
    public static Version parse(String text) {
        return read(text)
                .orElseThrow(() -> new IllegalArgumentException("not a Kubernetes version: " + Shown.quoted(text)
                        + ": give all three parts, for example 1.37.4"));
    }

    private static Optional<Version> read(String text) {
        Objects.requireNonNull(text, "version");
        return text.length() <= 64 && FORM.matcher(text).matches()
                ? Optional.ofNullable(Semver.parse(text)).map(Version::new)
                : Optional.empty();
    }

    /** The major version: 1 in {@code 1.36.2}. */
    public int major() {
        return semver.getMajor();
    }

    /** The minor version: 36 in {@code 1.36.2}. */
    public int minor() {
        return semver.getMinor();
    }

    /** The patch release: 2 in {@code 1.36.2}. */
    public int patch() {
        return semver.getPatch();
    }

    /** Returns whether this version belongs to the given minor version or a later one. A pre-release belongs to its minor version. */
    public boolean atLeast(int major, int minor) {
        return major() != major ? major() > major : minor() >= minor;
    }

    @Override
    public int compareTo(Version other) {
        return semver.compareTo(other.semver);
    }

    @Override
    public boolean equals(Object o) {
        return o instanceof Version v && semver.equals(v.semver);
    }

    @Override
    public int hashCode() {
        return semver.hashCode();
    }

    /** The version without a leading {@code v}. */
    @JsonValue
    @Override
    public String toString() {
        return semver.getVersion();
    }
}
