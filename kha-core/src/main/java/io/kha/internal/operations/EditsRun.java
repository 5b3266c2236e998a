package io.kha.internal.operations;

import io.kha.Cluster;
import io.kha.ConfigFile;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.Secret;
import io.kha.internal.adoption.FoundNodes;
import io.kha.internal.engine.Engine;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.drift.DriftCheck;
import io.kha.internal.recipe.drift.EditsImport;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.render.Extras;
import io.kha.internal.render.HostFileReaders;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.Inventory;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.FlagValues;
import io.kha.internal.util.Matches;
import io.kha.internal.util.SecretRule;
import io.kha.step.Check;
import io.kha.step.UnknownRead;
import io.kha.transport.FileState;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the edits by hand into a definition, with the masters' files that the control plane needs for them.
 *
 * @param resolved the given cluster with the addresses of its hosts
 */
public record EditsRun(Engine engine, Cluster given, Cluster resolved) {
    private static final Pattern NAMED =
            Pattern.compile("(?i)(?:path|file|kubeconfig|certificate|client-key|authority)\"?: *[\"']?([\\w./-]+)");

    /** All other files are taken for secrets. */
    private static final Pattern PUBLIC = Pattern.compile("\\A\\s*-----BEGIN (CERTIFICATE|PUBLIC KEY)"
            + "|\\bkind\"?: *[\"']?(Policy|(KubeScheduler|Admission|Auth\\w+|EgressSelector|Tracing)Configuration)\\b");

    /**
     * Returns the definition with the edits.
     *
     * @param managed false in an adoption
     * @throws KhaException if a host cannot be read
     */
    public EditsImport.Result run(boolean managed, Inventory inventory) throws InterruptedException {
        var check = new EditsImport(given, managed);
        var report = engine.verify(resolved, inventory, List.of(check), List.of(), all -> all);
        var unread = "the edits on the hosts cannot be read";
        var edits = check.result().orElseThrow(() -> KhaException.listing(unread, report.diagnostics()));
        var warnings = new ArrayList<>(edits.warnings());
        try {
            return new EditsImport.Result(withFiles(edits.cluster(), !managed, warnings::add), warnings);
        } catch (UnknownRead u) {
            throw KhaException.listing(unread, List.of(AdoptionRun.unread(u)));
        }
    }

    /** A warning for each difference from the definition that these checks report, beside the edits that {@link #run} takes or names. */
    public List<Diagnostic> otherDrift(List<Check> checks, Inventory inventory) throws InterruptedException {
        var others = checks.stream()
                .map(check -> check instanceof DriftCheck drift ? drift.withoutEdits() : check)
                .toList();
        return engine.verify(resolved, inventory, others, List.of(), all -> all).diagnostics().stream()
                .filter(it -> it.code().equals(ErrorCode.DRIFT) || it.code().equals(ErrorCode.HOST_UNREACHABLE))
                .map(it -> Diagnostics.prefixed(
                                it.code().equals(ErrorCode.DRIFT) ? "not imported: " : "not compared: ", it)
                        .withDetail(". ", "The next apply may restore what the definition says")
                        .as(Diagnostic.Severity.WARNING, it.where())
                        .withCheck(""))
                .toList();
    }

    /** Adds the files that new flags name, and those that such files name in turn. */
    private Cluster withFiles(Cluster edited, boolean adopts, Consumer<Diagnostic> warnings)
            throws InterruptedException {
        var cluster = edited;
        for (var program : ControlPlaneFiles.PROGRAMS) {
            var flags = new TreeMap<>(edited.kubeadm().extraArgs(program));
            if (!adopts) {
                flags.entrySet().removeAll(given.kubeadm().extraArgs(program).entrySet());
            }
            flags.keySet().removeIf(flag -> flag.matches("(audit-)?log-(path|file)"));
            var paths =
                    flags.values().stream().flatMap(FlagValues::parts).collect(Collectors.toCollection(ArrayList::new));
            var asked = new HashSet<>(cluster.system().files().keySet());
            for (int i = 0; i < paths.size(); i++) {
                var inPod = paths.get(i);
                var path = HostFileReaders.onHost(inPod, Extras.visible(edited, program))
                        .orElse("");
                if (inPod.startsWith("/") && isUsers(path) && asked.add(path)) {
                    var states = states(path, adopts);
                    cluster = with(path, states, cluster, warnings);
                    states.stream()
                            .flatMap(state -> Stream.ofNullable(state.secret()))
                            .flatMap(content -> Matches.of(NAMED, content.revealText()))
                            .map(name -> name.startsWith("/") ? name : inPod.replaceFirst("[^/]*$", "") + name)
                            .filter(name -> !name.contains("/."))
                            .forEach(paths::add);
                }
            }
        }
        return cluster;
    }

    private static boolean isUsers(String path) {
        return !path.isEmpty()
                && !PkiFiles.isOwn(path)
                && !ControlPlaneFiles.isOne(path)
                && !path.matches(
                        ".*/(ca-certificates\\.crt|[\\w-]*ca-bundle[\\w.]*)"); // the distribution updates these
    }

    /** A master that lacks the file counts only in an adoption, which has to do without the restart that follows it. */
    private List<FileState> states(String path, boolean adopts) throws InterruptedException {
        var fleet = engine.read(resolved, resolved.masters(), _ -> List.of(Read.secret(path)));
        return resolved.masters().stream()
                .map(master -> fleet.seen(master).get(Read.secret(path)))
                .filter(state -> adopts || state.exists())
                .toList();
    }

    private static Cluster with(String path, List<FileState> states, Cluster cluster, Consumer<Diagnostic> warnings) {
        var first = states.stream().filter(FileState::isFile).findFirst().orElse(FileState.ABSENT);
        if (!first.isFile()) {
            return cluster;
        }
        var alike = states.stream()
                .allMatch(it -> it.sha256().equals(first.sha256()) && it.owner().equals(NeededOps.ROOT));
        var added = Optional.ofNullable(first.secret())
                .filter(_ -> alike)
                .map(it -> file(it).mode(first.mode()).mastersOnly(true))
                .flatMap(file -> FoundNodes.ifValid(cluster, c -> c.system(s -> s.file(path, file))));
        if (added.isEmpty()) {
            var why = alike
                    ? "system.files does not allow this file"
                    : "it differs between the masters, or is not owned by root";
            warnings.accept(Diagnostic.warning(
                            "masters", "not imported: " + path, "copy the file to each new master before it joins")
                    .withDetail(", ", "because " + why)
                    .withCode(ErrorCode.DRIFT));
        }
        return added.orElse(cluster);
    }

    private static ConfigFile file(Secret content) {
        var text = content.revealText();
        var plain = text.isBlank()
                || (PUBLIC.matcher(text).find()
                        && text.matches("[\\n\\t -~]*")
                        && !text.contains("client-key-data")
                        && SecretRule.masked(text).equals(text));
        return plain ? ConfigFile.text(text) : ConfigFile.secret(content);
    }
}
