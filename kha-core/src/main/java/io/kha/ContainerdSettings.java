package io.kha;

import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/**
 * Settings that kha writes into containerd's configuration, and takes out again when a definition drops them. Others belong into a drop-in: a
 * file in {@code /etc/containerd/conf.d} among {@link OperatingSystem#files()}. Immutable: every setter returns a new value.
 */
@CheckReturnValue
public final class ContainerdSettings extends Setting {
    private Optional<String> root = Optional.empty();
    private Map<String, String> runtimes = Map.of();
    private Optional<String> defaultRuntime = Optional.empty();

    private ContainerdSettings() {}

    /** Returns settings that change nothing. */
    public static ContainerdSettings asFound() {
        return new ContainerdSettings();
    }

    /** Sets the directory of images and containers, in place of {@code /var/lib/containerd}. It cannot change while the host is a node. */
    public ContainerdSettings root(String folder) {
        return with(this, v -> v.root = Optional.of(Given.word("root", folder)));
    }

    /**
     * Adds runtimes by the names that a RuntimeClass has as its handler. Each is the path of a binary that works like runc, such as
     * {@code /usr/bin/nvidia-container-runtime}, or the type of a shim, such as {@code io.containerd.runsc.v1}. kha does not install them.
     */
    public ContainerdSettings runtimes(Map<String, String> runtimes) {
        return with(this, v -> v.runtimes = Given.sortedPlus("runtimes", v.runtimes, runtimes));
    }

    /** Removes the runtimes with these names. */
    public ContainerdSettings withoutRuntimes(Collection<String> names) {
        return with(this, v -> v.runtimes = Given.minus(runtimes, names));
    }

    /** Sets the runtime of pods without a RuntimeClass: one of {@link #runtimes()}, or {@code runc}. Pods that run keep theirs. */
    public ContainerdSettings defaultRuntime(String name) {
        return with(this, v -> v.defaultRuntime = Optional.of(Given.word("defaultRuntime", name)));
    }

    /** These settings with those of a pool on top. */
    ContainerdSettings under(ContainerdSettings pool) {
        return with(runtimes(pool.runtimes()), v -> {
            v.root = pool.root().or(() -> root);

            v.defaultRuntime = pool.defaultRuntime().or(() -> defaultRuntime);
        });
    }

    /** The directory of images and containers; empty for the host's own. */
    public Optional<String> root() {
        return root;
    }

    /** The further runtimes by their names. The default is none. */
    public Map<String, String> runtimes() {
        return runtimes;
    }

    /** The runtime of pods without a RuntimeClass; empty for the host's own. */
    public Optional<String> defaultRuntime() {
        return defaultRuntime;
    }

    @Override
    public String toString() {
        return "containerd with " + root.orElse("the default data directory") + " and the further runtimes "
                + runtimes.keySet();
    }
}
