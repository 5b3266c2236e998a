package io.kha.internal.recipe.runtime;

import io.kha.Cluster;
import io.kha.ContainerRuntime;
import io.kha.HttpProxy;
import io.kha.RegistryLogin;
import io.kha.Secret;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.PasswordFiles;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.render.ContainerdRegistries;
import io.kha.internal.render.LoginFiles;
import io.kha.internal.render.ProxyFiles;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Engine;
import io.kha.transport.FileState;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The proxy and the logins that a container runtime reads when it starts. Docker's logins are its clients' matter: {@link DockerLogins}. */
public record RuntimeAccess(ContainerRuntime runtime, Optional<HttpProxy> proxy, Map<String, RegistryLogin> logins) {
    private static final Unfinished UNFINISHED = new Unfinished("runtime-access");
    private static final Read.File CONFIGURATION = Read.text(ContainerdConfig.PATH);

    public static RuntimeAccess of(Cluster cluster) {
        return new RuntimeAccess(
                cluster.runtime(), cluster.system().proxy(), cluster.images().logins());
    }

    /** What a reset leaves. */
    public static RuntimeAccess none(Cluster cluster) {
        return new RuntimeAccess(cluster.runtime(), Optional.empty(), Map.of());
    }

    private boolean isContainerd() {
        return runtime.engine() == Engine.CONTAINERD;
    }

    public List<Read<?>> reads() {
        var dropIn = ProxyFiles.dropInPath(runtime);
        var reads = new ArrayList<Read<?>>(List.of(
                UNFINISHED.read(),
                Read.file(ProxyFiles.RUNTIME),
                proxy.isPresent() ? Read.text(dropIn) : Read.file(dropIn)));
        if (proxy.isPresent() || !logins.isEmpty()) {
            reads.add(PasswordFiles.MACHINE);
        }
        if (isContainerd()) {
            reads.addAll(List.of(CONFIGURATION, Read.file(ContainerdConfig.PATH), BoundDocker.READ));
        }
        return reads;
    }

    public Optional<Decision> refusal(Seen seen) {
        if (!isContainerd() || logins.isEmpty()) {
            return Optional.empty();
        }
        var text = seen.text(ContainerdConfig.PATH);
        if (ContainerdRegistries.needsVersion(text) && LoginFiles.without(text).equals(text)) {
            return Optional.of(ImageMirrors.withoutVersion(seen, "logins"));
        }
        var twice = logins.keySet().stream()
                .filter(registry -> LoginFiles.hasOther(text, registry))
                .toList();
        return twice.isEmpty()
                ? ImageMirrors.notRegular(seen, ContainerdConfig.PATH)
                : Optional.of(Decision.refused(
                        seen.host().name(),
                        ContainerdConfig.PATH + " already has credentials for " + String.join(", ", twice),
                        "remove the credentials from that file or from the definition"));
    }

    /** Writes the files and restarts the runtime; empty if the runtime runs with them. */
    public List<Op> ops(Seen seen) {
        var ops = new ArrayList<>(proxyFiles(seen));
        Map<Read<?>, Object> makes = Map.of();
        if (isContainerd()) {
            var text = seen.text(ContainerdConfig.PATH);
            if (!logins.isEmpty()) {
                ops.addAll(configuration(seen, text));
                makes = foretold(text);
            } else if (!LoginFiles.without(text).equals(text)) {
                ops.add(NeededOps.rewritten(seen, ContainerdConfig.PATH, LoginFiles.without(text)));
            }
        }
        if (ops.isEmpty() && !seen.get(UNFINISHED.read()).exists()) {
            return List.of();
        }
        ops.add(HostScript.of("restart-running", Runtimes.unit(runtime)).attached(Duration.ofMinutes(5), makes));
        return UNFINISHED.around(ops);
    }

    public List<Op> proxyFiles(Seen seen) {
        var dropIn = ProxyFiles.dropInPath(runtime);
        if (proxy.isEmpty()) {
            return NeededOps.removed(seen, dropIn, ProxyFiles.RUNTIME);
        }
        return Lists.concat(
                PasswordFiles.written(
                        seen, ProxyFiles.RUNTIME, ProxyFiles.address(proxy.get(), PasswordFiles.salt(seen))),
                NeededOps.text(seen, dropIn, ProxyFiles.dropIn(proxy.get())));
    }

    /** Gives containerd this configuration with the logins. */
    public List<Op> configuration(Seen seen, String text) {
        return logins.isEmpty()
                ? NeededOps.text(seen, ContainerdConfig.PATH, text)
                : PasswordFiles.written(
                        seen,
                        ContainerdConfig.PATH,
                        Secret.of(LoginFiles.containerd(text, logins, PasswordFiles.salt(seen))));
    }

    /** A plan does not know the text of a secret file, and later steps need the rest of the configuration. */
    public Map<Read<?>, Object> foretold(String text) {
        return logins.isEmpty()
                ? Map.of()
                : Map.of(
                        CONFIGURATION,
                        new FileState(
                                FileState.Kind.FILE, "0600", NeededOps.ROOT, 0, "", LoginFiles.without(text), null));
    }

    /** The reason for a change, with what the secret files will say. */
    public String reason() {
        return "the host's settings differ from the definition's: "
                + proxy.map(HttpProxy::toString).orElse("no proxy") + ", "
                + (logins.isEmpty()
                        ? "no registry credentials"
                        : logins.entrySet().stream()
                                .map(each ->
                                        each.getKey() + " as " + each.getValue().user())
                                .collect(Collectors.joining(", ")));
    }
}
