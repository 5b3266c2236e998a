package io.kha;

import io.kha.internal.userfiles.GivenManifest;
import io.kha.internal.userfiles.LateManifest;
import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** An add-on that consists of Kubernetes objects in YAML or JSON. Immutable. Values are checked when a {@link Cluster} is built. */
@CheckReturnValue
public final class Manifests extends Addon {
    private LateManifest given;

    private Manifests(String name, LateManifest given) {
        this.name = Given.word("name", name);
        this.given = given;
    }

    /**
     * The objects of a file, or of a directory's files that end in {@code .yaml}, {@code .yml} or {@code .json}, in the order of their names.
     * They are read now; if they cannot be read, building the cluster fails with the reason.
     *
     * @param name an RFC 1123 label of at most 53 characters
     */
    public static Manifests of(String name, Path fileOrFolder) {
        return new Manifests(name, LateManifest.of(GivenManifest.readAll(fileOrFolder)));
    }

    /**
     * The same with a manifest from an http or https URL, which this machine downloads once, when a cluster with it is built. A {@code
     * file:} or {@code jar:} URI, as of a resource on the class path, is read now.
     */
    public static Manifests of(String name, URI manifest) {
        return new Manifests(name, LateManifest.at(manifest));
    }

    /** The same with the text of a manifest. For a file, use {@link #of(String, Path)}: with its name as the text, building the cluster fails. */
    public static Manifests of(String name, String manifest) {
        return new Manifests(name, LateManifest.of(GivenManifest.of(manifest)));
    }

    /** The add-ons with a change of each one's manifest. */
    static List<Addon> changed(List<Addon> addons, UnaryOperator<LateManifest> change) {
        return addons.stream()
                .map(addon -> addon instanceof Manifests it ? with(it, v -> v.given = change.apply(it.given)) : addon)
                .toList();
    }

    /** Sets the name. */
    public Manifests name(String name) {
        return with(this, v -> v.name = Given.word("name", name));
    }

    /** Sets how long an apply waits for each workload, Job or APIService. The default is ten minutes. */
    public Manifests timeout(Duration time) {
        return with(this, v -> v.timeout = Objects.requireNonNull(time, "timeout"));
    }

    /** Sets the namespace of the objects that name none, which is created if it is missing. The default is {@code default}. */
    public Manifests namespace(String namespace) {
        return with(this, v -> v.namespace = Given.word("namespace", namespace));
    }

    /**
     * Gives the add-on's namespace a pod security standard before its objects come: {@code privileged}, {@code baseline} or {@code
     * restricted}. Without this setting the namespace gets back the standard that it had. It needs Kubernetes 1.25 or later.
     */
    public Manifests podSecurity(String standard) {
        return with(this, v -> v.podSecurity = Given.word("podSecurity", standard));
    }

    /** With false, an apply does not wait for the add-on's pods, and {@link Kha#verify} only warns of those that are missing. */
    public Manifests wait(boolean wait) {
        return with(this, v -> v.waits = wait);
    }

    /** The objects as YAML documents. */
    public String text() {
        return given.text();
    }

    /** The file, the directory or the URL that the objects were read from; empty for a given text. */
    public String source() {
        return given.source();
    }

    @Override
    String readError() {
        return given.trouble();
    }

    @Override
    ErrorCode readErrorCode() {
        return given.get().code();
    }

    @Override
    public String toString() {
        return "manifests " + name;
    }
}
