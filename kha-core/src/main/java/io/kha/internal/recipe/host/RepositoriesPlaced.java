package io.kha.internal.recipe.host;

import io.kha.Cluster;
import io.kha.internal.definition.PrivateDocuments;
import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.OsRelease;
import io.kha.internal.recipe.base.PasswordFiles;
import io.kha.internal.recipe.state.DefinedFiles;
import io.kha.internal.recipe.state.OriginalFiles;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Logins;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Gives hosts the package repositories of the definition, in files that the host's own package manager reads. */
public final class RepositoriesPlaced extends NamedStep {
    private static final Pattern KEY_FILE =
            Pattern.compile("(?im)(?:\\bsigned-by\\s*[=:][ \\t]*|^gpgkey\\s*=\\s*file://)(/[\\w./+-]+)");

    public RepositoriesPlaced() {
        super(StepId.HOST_REPOSITORIES, "the definition's package repositories are configured");
    }

    private static boolean isRpm(String name) {
        return name.endsWith(".repo");
    }

    private static String path(String name) {
        return (isRpm(name) ? Op.Install.RPM : "/etc/apt/sources.list.d") + "/" + name;
    }

    public static List<String> paths(Cluster cluster) {
        return cluster.system().repositories().keySet().stream()
                .map(RepositoriesPlaced::path)
                .toList();
    }

    /** The files on hosts that the repositories name as their keys. */
    public static Stream<String> keyFiles(Cluster cluster) {
        return cluster.system().repositories().values().stream()
                .flatMap(text -> KEY_FILE.matcher(text).results())
                .map(key -> key.group(1))
                .distinct();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var names = scope.cluster().system().repositories().keySet();
        var reads = new ArrayList<Read<?>>();
        if (!names.isEmpty()) {
            reads.addAll(OsRelease.READS);
            reads.addAll(List.of(OriginalFiles.LIST, PasswordFiles.MACHINE));
            names.forEach(name -> reads.add(Read.text(path(name))));
            keyFiles(scope.cluster())
                    .forEach(key -> reads.add(Read.secret(key))); // for the plan's warning of their expiry
        }
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var files = fleet.cluster().system().repositories();
        var ops = new ArrayList<Op>();
        var written = new ArrayList<Read.File>();
        if (!files.isEmpty()) {
            var rpm = Distribution.of(seen).isRedHat();
            files.forEach((name, text) -> {
                var mode = Logins.in(text) ? "0600" : "0644";
                var content = Content.of(text);
                boolean hidden = PrivateDocuments.isAt(path(name), fleet.cluster());
                if (hidden) {
                    PasswordFiles.saltReads(seen);
                }
                if (isRpm(name) == rpm
                        && !NeededOps.file(seen, path(name), mode, content).isEmpty()) {
                    // The definition's digest binds a saved plan to a hidden text.
                    ops.add(NeededOps.written(
                            path(name), mode, hidden ? DefinedFiles.withoutDigest(content, fleet) : content));
                    written.add(Read.text(path(name)));
                }
            });
        }
        ops.addAll(0, OriginalFiles.kept(seen, fleet, written, path -> Content.of(seen.text(path))));
        return Decision.of("files with repositories are missing or differ", ops);
    }
}
