package io.kha;

import io.kha.internal.userfiles.GivenManifest;
import io.kha.internal.userfiles.LateManifest;
import io.kha.internal.util.Given;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** An add-on that consists of Kubernetes objects in YAML or JSON. Immutable. Values are checked when a {@link Cluster} is built. */
public final class Manifests extends Addon {
    private final String name;
    private final LateManifest given;
    private final Duration timeout;

    private Manifests(String name, LateManifest given) {
        this(name, given, Duration.ofMinutes(10));
    }

    private Manifests(String name, LateManifest given, Duration timeout) {
        this.timeout = Objects.requireNonNull(timeout, "timeout");
        this.name = Given.word("name", name);
        this.given = given;
    }

    /**
     * The objects of a file, or of a folder's files that end in {@code .yaml}, {@code .yml} or {@code .json}, in the order of their names.
     * They are read now; if they cannot be read, building the cluster fails with the reason.
     *
     * @param name an RFC 1123 label of at most 53 characters
     */
    public static Manifests of(String name, Path fileOrFolder) {
        return new Manifests(name, LateManifest.of(GivenManifest.readAll(fileOrFolder)));
    }

    /** The same with a manifest from an http or https URL, which this machine downloads once, when a cluster with it is built. */
    public static Manifests of(String name, URI manifest) {
        return new Manifests(name, LateManifest.at(manifest));
    }

    /** The same with the text of a manifest. */
    public static Manifests of(String name, String manifest) {
        return new Manifests(name, LateManifest.of(GivenManifest.of(manifest)));
    }

    Manifests withManifest(UnaryOperator<LateManifest> change) {
        return new Manifests(name, change.apply(given), timeout);
    }

    /** Sets the name. */
    public Manifests name(String name) {
        return new Manifests(name, given, timeout);
    }

    /** Sets how long an apply waits for each workload, Job or APIService. The default is ten minutes. */
    public Manifests timeout(Duration time) {
        return new Manifests(name, given, time);
    }

    /** How long an apply waits for each workload, Job or APIService. */
    public Duration timeout() {
        return timeout;
    }

    @Override
    public String name() {
        return name;
    }

    /** The objects as YAML documents. */
    public String text() {
        return given.text();
    }

    /** The file, the folder or the URL that the objects were read from; empty for a given text. */
    public String source() {
        return given.source();
    }

    @Override
    public String trouble() {
        return given.trouble();
    }

    @Override
    public boolean equals(Object o) {
        return o instanceof Manifests m && name.equals(m.name) && given.equals(m.given) && timeout.equals(m.timeout);
    }

    @Override
    public int hashCode() {
        return Objects.hash(name, given, timeout);
    }

    @Override
    public String toString() {
        return "manifests " + name;
    }
}
