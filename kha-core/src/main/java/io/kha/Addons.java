package io.kha;

import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.nio.file.Path;
import java.util.ArrayList;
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
public final class Addons extends Setting {

    private List<Addon> install = List.of();
    private Optional<Path> helm = Optional.empty();
    private List<String> purge = List.of();
    private List<String> keep = List.of();

    private Addons() {}

    /** No add-ons. */
    public static Addons none() {
        return new Addons();
    }

    /** These add-ons, in this order. */
    public static Addons of(Addon... addons) {
        return none().add(addons);
    }

    Addons install(Collection<? extends Addon> addons) {
        return with(this, v -> v.install = Given.list("install", addons));
    }

    /** Adds these add-ons after the earlier ones. */
    public Addons add(Addon... addons) {
        return add(Given.list("addons", addons));
    }

    /** Adds these add-ons after the earlier ones. */
    public Addons add(Collection<? extends Addon> addons) {
        return install(Lists.concat(all(), Given.list("addons", addons)));
    }

    /**
     * Puts an add-on in the place of the one with the same name.
     *
     * @throws IllegalArgumentException if there is none with that name
     */
    public Addons replace(Addon addon) {
        var names = all().stream().map(Addon::name).toList();
        if (!names.contains(addon.name())) {
            throw new IllegalArgumentException(
                    "there is no add-on " + Shown.quoted(addon.name()) + " to replace: use add(..) for a new one");
        }
        var changed = new ArrayList<>(all());
        changed.set(names.indexOf(addon.name()), addon);
        return install(changed);
    }

    /** Removes the add-ons with these names, so that an apply uninstalls them. */
    public Addons without(Collection<String> names) {
        var removed = Given.list("names", names);
        return install(all().stream().filter(it -> !removed.contains(it.name())).toList());
    }

    /**
     * Sets the Helm binary, version 3.13 or later, which kha sends to the masters. Charts need it unless the definition
     * {@linkplain Downloads downloads}.
     *
     * @param program a file on this machine, built for the masters; {@code {arch}} in its path stands for {@code amd64}, {@code arm64} and so on
     */
    public Addons helm(Path program) {
        return with(this, v -> v.helm = Optional.of(Objects.requireNonNull(program, "helm")));
    }

    /**
     * Names dropped add-ons whose CRDs, namespaces and PVCs are deleted with them, and so all objects and data
     * in these. By default they stay.
     */
    public Addons purge(String... names) {
        return with(this, v -> v.purge = Given.list("purge", names));
    }

    /**
     * Names add-ons that kha has installed and that the definition does not describe. An apply neither changes nor removes them. {@link
     * Kha#adopt(Host)} names those that it finds.
     */
    public Addons keep(String... names) {
        return with(this, v -> v.keep = Given.list("keep", names));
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
    void normalize() {
        helm = helm.map(Path::toAbsolutePath);
    }

    @Override
    public String toString() {
        return install.toString();
    }
}
