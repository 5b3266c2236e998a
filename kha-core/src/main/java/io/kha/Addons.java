package io.kha;

import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The add-ons of a cluster. An apply installs them in their order, after the nodes and the cluster's DNS are ready, and waits until each
 * one serves before it begins the next. It removes those that the definition had and has no more, which a plan lists in {@link
 * Plan#destroys()}. Immutable: every setter returns a new value. Values are checked when a {@link Cluster} is built.
 */
@CheckReturnValue
public final class Addons {
    private static final Addons NONE = new Addons(List.of(), Optional.empty(), List.of(), List.of());

    private final List<Addon> install;
    private final Optional<Path> helm;
    private final List<String> purge;
    private final List<String> keep;

    private Addons(List<Addon> install, Optional<Path> helm, List<String> purge, List<String> keep) {
        this.install = install;
        this.helm = helm;
        this.purge = purge;
        this.keep = keep;
    }

    /** No add-ons. */
    public static Addons none() {
        return NONE;
    }

    /** These add-ons, in this order. */
    public static Addons of(Addon... addons) {
        return NONE.install(Arrays.asList(Objects.requireNonNull(addons, "addons")));
    }

    /**
     * Sets the add-ons, in their order.
     * Replaces what an earlier call has set; {@link #add} keeps it.
     */
    public Addons install(Collection<? extends Addon> addons) {
        return new Addons(Given.list("install", addons), helm, purge, keep);
    }

    /** Adds these add-ons after the earlier ones. */
    public Addons add(Addon... addons) {
        var all = new ArrayList<>(install);
        all.addAll(Given.list("addons", addons));
        return install(all);
    }

    /**
     * Sets the Helm binary, version 3.13 or later, which kha sends to the masters. Charts need it unless the definition
     * {@linkplain Downloads downloads}.
     *
     * @param program a file on this machine, built for the masters; {@code {arch}} in its path stands for {@code amd64}, {@code arm64} and so on
     */
    public Addons helm(Path program) {
        return new Addons(install, Optional.of(Objects.requireNonNull(program, "helm")), purge, keep);
    }

    /**
     * Names dropped add-ons whose CRDs, namespaces and PVCs are deleted with them, and so all objects and data
     * in these. By default they stay.
     */
    public Addons purge(String... names) {
        return new Addons(install, helm, Given.list("purge", names), keep);
    }

    /**
     * Names add-ons that kha has installed and that the definition does not describe. An apply neither changes nor removes them. {@link
     * Kha#adopt(Host)} names those that it finds.
     */
    public Addons keep(String... names) {
        return new Addons(install, helm, purge, Given.list("keep", names));
    }

    /** The add-ons, in their order. The charts of the pod network and of the cloud controller manager are not among them. */
    public List<Addon> all() {
        return install;
    }

    /** The Helm binary on this machine; empty if none was set. */
    public Optional<Path> helm() {
        return helm;
    }

    /** The names of the add-ons that are {@linkplain #purge purged}. The default is none. */
    public List<String> purged() {
        return purge;
    }

    /** The names of the add-ons that are {@linkplain #keep kept} as they are. The default is none. */
    public List<String> kept() {
        return keep;
    }

    @Override
    public boolean equals(Object o) {
        return o instanceof Addons a
                && install.equals(a.install)
                && helm.map(Path::toAbsolutePath).equals(a.helm.map(Path::toAbsolutePath))
                && purge.equals(a.purge)
                && keep.equals(a.keep);
    }

    @Override
    public int hashCode() {
        return Objects.hash(install, helm.map(Path::toAbsolutePath), purge, keep);
    }

    @Override
    public String toString() {
        return install.toString();
    }
}
