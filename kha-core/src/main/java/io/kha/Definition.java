package io.kha;

import io.kha.internal.definition.DefinitionText;
import io.kha.internal.definition.Located;
import io.kha.internal.definition.Schema;
import io.kha.internal.model.Draft;
import io.kha.internal.util.Diagnostics;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Reads and writes the definition of a cluster as YAML or JSON. The keys are the names of the methods of {@link Cluster.Builder} and of the
 * types it takes. A definition has no private keys and no passwords, only references to them: {@code {file: ca.key}}, {@code {env: CA_KEY}}, or
 * {@code {secret: name}} for a secret that the program provides. {@link DefinitionFiles} reads several files, and validates them.
 */
public final class Definition {
    private Definition() {}

    /**
     * Reads a cluster from a file. Relative paths in the definition begin at the directory of the file.
     *
     * <p><b>Only for trusted definitions:</b> one can read any file or variable, and send it anywhere. See {@link DefinitionReader}.
     *
     * @throws InvalidClusterException if the definition has errors; the exception lists all of them with line and column
     * @throws KhaException if the file cannot be read
     */
    public static Cluster read(Path file) {
        return read(file, Wording.JAVA);
    }

    /** The same, with this {@link Cluster#wording()}, which also holds for the problems of the file. */
    public static Cluster read(Path file, Wording wording) {
        return DefinitionFiles.of(Objects.requireNonNull(file, "file"))
                .wording(wording)
                .read();
    }

    /**
     * Reads a cluster from a file that refers to secrets of the caller.
     *
     * <p><b>Only for trusted definitions:</b> one can read any file or variable, and send it anywhere. See {@link DefinitionReader}.
     *
     * @param secrets returns the secret with a name, or null if there is none
     * @throws InvalidClusterException if the definition has errors; the exception lists all of them with line and column
     * @throws KhaException if the file cannot be read
     */
    public static Cluster read(Path file, Function<String, Secret> secrets) {
        return DefinitionFiles.of(Objects.requireNonNull(file, "file"))
                .secrets(secrets)
                .read();
    }

    /**
     * Reads a cluster from a text. Relative paths in the definition begin at the working directory.
     *
     * <p><b>Only for trusted definitions:</b> one can read any file or variable, and send it anywhere. See {@link DefinitionReader}.
     *
     * @throws InvalidClusterException if the definition has errors; the exception lists all of them with line and column
     */
    public static Cluster parse(String text) {
        return parse(text, Wording.JAVA);
    }

    static Cluster parse(String text, Wording wording) {
        return cluster(DefinitionText.parse(text, Optional.empty(), wording), wording);
    }

    /**
     * Reads a cluster from a text that refers to secrets of the caller.
     *
     * <p><b>Only for trusted definitions:</b> one can read any file or variable, and send it anywhere. See {@link DefinitionReader}.
     *
     * @param secrets returns the secret with a name, or null if there is none
     * @throws InvalidClusterException if the definition has errors; the exception lists all of them with line and column
     */
    public static Cluster parse(String text, Function<String, Secret> secrets) {
        return cluster(DefinitionText.parse(text, Optional.of(secrets), Wording.JAVA), Wording.JAVA);
    }

    /** Returns {@link Cluster#warnings()} with their codes, and with the details of those from {@link Kha#adopt(Host)}. */
    public static List<Diagnostic> diagnostics(Cluster cluster) {
        return cluster.sources.diagnostics(cluster.warnings());
    }

    /**
     * Returns a cluster as YAML, without the settings that have their default.
     *
     * @throws KhaException if the cluster has private keys or passwords that no definition has named; use {@link #toYaml(Cluster, Function)}
     */
    public static String toYaml(Cluster cluster) {
        return DefinitionText.yaml(cluster.draft, cluster.sources);
    }

    /**
     * Returns a cluster as YAML, without the settings that have their default.
     *
     * @param references returns the reference to write instead of the private key of a setting such as {@code pki.clusterCa.key}:
     *     {@code Map.of("file", setting)}, or the same with {@code "env"} or {@code "secret"}
     */
    public static String toYaml(Cluster cluster, Function<String, Map<String, String>> references) {
        return DefinitionText.yaml(cluster.draft, (where, secret) -> references.apply(where));
    }

    /**
     * Returns a cluster as JSON, without the settings that have their default.
     *
     * @throws KhaException if the cluster has private keys or passwords that no definition has named; use {@link #toJson(Cluster, Function)}
     */
    public static String toJson(Cluster cluster) {
        return DefinitionText.json(cluster.draft, cluster.sources);
    }

    /**
     * Returns a cluster as JSON, without the settings that have their default.
     *
     * @param references returns the reference to write instead of a private key, as for {@link #toYaml(Cluster, Function)}
     */
    public static String toJson(Cluster cluster, Function<String, Map<String, String>> references) {
        return DefinitionText.json(cluster.draft, (where, secret) -> references.apply(where));
    }

    /** Returns the JSON Schema of definitions, with which editors complete and check them. */
    public static String schema() {
        return Schema.text();
    }

    /** The same for {@linkplain DefinitionFiles files that are laid over each other}, and so may lack or remove keys. */
    public static String partialSchema() {
        return Schema.partialText();
    }

    static Cluster cluster(DefinitionText definition, Wording wording) {
        return cluster(definition, wording, UnaryOperator.identity(), warning -> {});
    }

    static Cluster cluster(
            DefinitionText definition, Wording wording, UnaryOperator<Located> judge, Consumer<Diagnostic> warnings) {
        var draft = draft(definition);
        var found = definition.problems(draft).stream().map(judge).toList();
        var errors = Diagnostics.errors(found.stream().map(Located::diagnostic).toList());
        var problems = found.stream().map(Located::problem).toList();
        if (!errors.isEmpty()) {
            var shown = problems.stream().filter(it -> it.severity() == Problem.Severity.ERROR);
            throw new InvalidClusterException(errors, shown.toList(), definition.name());
        }
        found.forEach(it -> warnings.accept(it.diagnostic()));
        return new Cluster(draft, problems, Map.of(), wording, definition.sources());
    }

    static Draft draft(DefinitionText definition) {
        ManifestUrls.give(definition.builder().values, definition::manifest);
        return definition.builder().draft();
    }
}
