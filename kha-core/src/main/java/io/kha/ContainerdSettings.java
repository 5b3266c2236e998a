package io.kha;

import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Settings that kha writes into containerd's configuration, and takes out again when a definition drops them. Others belong into a drop-in: a
 * file in {@code /etc/containerd/conf.d} among {@link OperatingSystem#files()}. Immutable: every setter returns a new value.
 */
@CheckReturnValue
public final class ContainerdSettings {
    private final Optional<String> root;
    private final Map<String, String> runtimes;
    private final Optional<String> defaultRuntime;

    private ContainerdSettings(Optional<String> root, Map<String, String> runtimes, Optional<String> defaultRuntime) {
        this.root = root;
        this.runtimes = Collections.unmodifiableMap(new TreeMap<>(runtimes));
        this.defaultRuntime = defaultRuntime;
    }

    /** Returns settings that change nothing. */
    public static ContainerdSettings asFound() {
        return new ContainerdSettings(Optional.empty(), Map.of(), Optional.empty());
    }

    /** Sets the directory of images and containers, in place of {@code /var/lib/containerd}. It cannot change while the host is a node. */
    public ContainerdSettings root(String folder) {
        return new ContainerdSettings(Optional.of(Given.word("root", folder)), runtimes, defaultRuntime);
    }

    /**
     * Sets further runtimes by the names that a RuntimeClass has as its handler. Each is the path of a binary that works like runc, such as
     * {@code /usr/bin/nvidia-container-runtime}, or the type of a shim, such as {@code io.containerd.runsc.v1}. kha does not install them.
     * Replaces what an earlier call has set; {@link #mergeRuntimes} keeps it.
     */
    public ContainerdSettings runtimes(Map<String, String> runtimes) {
        return new ContainerdSettings(root, Given.strings("runtimes", runtimes), defaultRuntime);
    }

    /** Sets these runtimes, and keeps the others. */
    public ContainerdSettings mergeRuntimes(Map<String, String> runtimes) {
        return runtimes(Given.plus(runtimes(), Given.strings("runtimes", runtimes)));
    }

    /** Sets the runtime of pods without a RuntimeClass: one of {@link #runtimes()}, or {@code runc}. Pods that run keep theirs. */
    public ContainerdSettings defaultRuntime(String name) {
        return new ContainerdSettings(root, runtimes, Optional.of(Given.word("defaultRuntime", name)));
    }

    /** These settings with those of a pool on top. */
    ContainerdSettings under(ContainerdSettings pool) {
        var both = new TreeMap<>(runtimes);
        both.putAll(pool.runtimes);
        return new ContainerdSettings(pool.root.or(() -> root), both, pool.defaultRuntime.or(() -> defaultRuntime));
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
    public boolean equals(Object o) {
        return o instanceof ContainerdSettings s
                && root.equals(s.root)
                && runtimes.equals(s.runtimes)
                && defaultRuntime.equals(s.defaultRuntime);
    }

    @Override
    public int hashCode() {
        return Objects.hash(root, runtimes, defaultRuntime);
    }

    @Override
    public String toString() {
        return "containerd with " + root.orElse("the default data directory") + " and the further runtimes "
                + runtimes.keySet();
    }
}
