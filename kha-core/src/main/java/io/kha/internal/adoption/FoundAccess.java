package io.kha.internal.adoption;

import io.kha.Cluster;
import io.kha.ContainerRuntime;
import io.kha.Diagnostic;
import io.kha.HttpProxy;
import io.kha.Secret;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.render.LoginFiles;
import io.kha.internal.render.ProxyFiles;
import io.kha.step.Seen;
import io.kha.transport.Engine;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads back the proxy and the logins for registries that kha has written on a master, because an apply removes them if the definition
 * lacks them. What others have written there, no apply touches.
 */
public final class FoundAccess {
    private static final Read.File PROXY = Read.secret(ProxyFiles.PACKAGES);
    private static final Read.File CONTAINERD = Read.secret(ContainerdConfig.PATH);
    private static final Read.File DOCKER = Read.secret(LoginFiles.DOCKER);

    public static final List<Read<?>> READS = List.of(
            PROXY, CONTAINERD, DOCKER, dropIn(ContainerRuntime.containerd()), dropIn(ContainerRuntime.docker()));

    private FoundAccess() {}

    private static Read.File dropIn(ContainerRuntime runtime) {
        return Read.text(ProxyFiles.dropInPath(runtime));
    }

    public static Cluster added(Cluster found, Seen master, Consumer<Diagnostic> warnings) {
        var proxy = ProxyFiles.read(
                text(master, PROXY), master.text(dropIn(found.runtime()).path()));
        var logins = found.runtime().engine() == Engine.DOCKER
                ? LoginFiles.inDocker(text(master, DOCKER))
                : LoginFiles.inContainerd(text(master, CONTAINERD));
        if (proxy.isEmpty() && master.get(PROXY).exists()) {
            warnings.accept(Diagnostic.warning(
                            master.host().name(),
                            PROXY.path() + " differs from what kha writes",
                            "add system.proxy to the definition")
                    .withDetail(", ", "so the definition has no proxy and an apply removes the file"));
        }
        var passwords = new ArrayList<String>();
        proxy.flatMap(HttpProxy::user).ifPresent(user -> passwords.add(user + " at the proxy"));
        logins.forEach((registry, login) -> passwords.add(login.user() + " at " + registry));
        if (!passwords.isEmpty()) {
            warnings.accept(Diagnostic.warning(
                            master.host().name(),
                            "the definition refers to the passwords of these users as secrets",
                            "for a definition in YAML, write each password into the file that the definition names")
                    .withDetail(": ", String.join(", ", passwords)));
        }
        return found.with(c -> {
            proxy.ifPresent(known -> c.system(s -> s.proxy(known)));
            logins.forEach((registry, login) -> c.images(i -> i.login(registry, login.user(), login.password())));
        });
    }

    private static String text(Seen master, Read.File file) {
        return Optional.ofNullable(master.get(file).secret())
                .map(Secret::revealText)
                .orElse("");
    }
}
