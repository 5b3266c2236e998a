package io.kha;

import io.kha.internal.definition.Confinement;
import io.kha.internal.definition.DefinitionEditor;
import io.kha.internal.definition.DefinitionText;
import io.kha.internal.definition.DefinitionWriter;
import io.kha.internal.definition.Located;
import io.kha.internal.definition.Schema;
import io.kha.internal.engine.DiffText;
import io.kha.internal.model.Draft;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.GivenText;
import io.kha.internal.util.LineEndings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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

    /**
     * Returns the text of a file, changed so that it defines the wanted cluster. It needs neither hosts nor the network, and writes
     * nothing: {@link #write(Path, Cluster)} does.
     *
     * <p>Only the affected lines change. Comments, order, quotes, line endings, ranges, relative paths and references to secrets stay.
     * Files that this one extends are left alone: the change overrides them.
     *
     * <p><b>Only for trusted definitions,</b> as {@link #read(Path)}. For others, use {@link DefinitionReader#edit}.
     *
     * <p>These are the exact rules:
     *
     * <ul>
     *   <li>A removed entry takes along the comments on its own lines. A comment line above it stays. Indentation and a
     *       byte-order mark stay too.
     *   <li>Existing lists and mappings keep their flow or block style, and JSON stays JSON. A new list is written in
     *       brackets if it fits into one line. New values get quotes only if they need them.
     *   <li>A chart's {@code oci://} address stays in one line. A new chart is written with {@code repository} and
     *       {@code chart}.
     *   <li>A host range grows if a new host continues it, and is split if a host in it is retired or changed.
     *   <li>A new path is relative to the file. It begins with {@code ~/} in a hidden directory of your home. It stays
     *       absolute if it shares no directory with the file, or if {@code ..} would lead out of a symbolic link.
     *   <li>A secret's value is never written into the definition. A reference to a certificate or a text in a file
     *       stays, and a new {@code ConfigFile.file} is written as its path.
     *   <li>To add a host to an inherited list, kha repeats that list. To retire one, it adds the host to
     *       {@code leaving}, and removes it only from the file's own lists. When it changes the masters, it also
     *       repeats {@code name}. An inherited add-on or pool is removed by its name and the key {@code remove}. A
     *       change that an overlay cannot express, such as another order of the base's add-ons, has to be made in the
     *       base.
     *   <li>The key of a setting that returns to its default is removed, or set to {@code null} if the base has it. An
     *       emptied {@code workers}, {@code leaving}, {@code outForRepair}, {@code pools} or {@code hosts} of a pool
     *       stays as {@code []} if it has a comment beside the key or above an entry.
     *   <li>YAML anchors do no harm unless the edit changes a value that has one or comes from one.
     * </ul>
     *
     * @throws InvalidClusterException if the file's keys or values cannot be read
     * @throws KhaException with {@link ErrorCode#UNSUPPORTED} if the change cannot be made safely, such as one of a shared YAML anchor, or
     *     a new secret that no definition has named; with {@link ErrorCode#STALE_DEFINITION} if the cluster was read from this file, and
     *     the file or one that it extends has changed since
     */
    public static String edit(Path file, Cluster wanted) {
        return editor(Optional.empty()).of(file).towardCurrent(wanted);
    }

    /** The same as {@link #edit(Path, Cluster)} for a file that {@linkplain #read(Path, Function) refers to secrets of the caller}. */
    public static String edit(Path file, Cluster wanted, Function<String, Secret> secrets) {
        return editor(Optional.of(secrets)).of(file).towardCurrent(wanted);
    }

    /** The same as {@link #edit(Path, Cluster)} for a text. Its relative paths begin at the working directory. */
    public static String edit(String text, Cluster wanted) {
        return editor(Optional.empty()).of(text).toward(wanted);
    }

    /** The same as {@link #edit(String, Cluster)} for a text that {@linkplain #parse(String, Function) refers to secrets of the caller}. */
    public static String edit(String text, Cluster wanted, Function<String, Secret> secrets) {
        return editor(Optional.of(secrets)).of(text).toward(wanted);
    }

    /**
     * Returns the text of a file after a remedy's {@linkplain Fix.Action#EDIT edits}, which are made as by {@link #edit(Path, Cluster)}.
     * The remedy's other actions are left to you.
     *
     * <p>If an action lacks a value, build it with {@code Fix.Action.of}. The actions {@code add} and {@code merge}
     * keep the items that a list already has. A correction that would be a guess, or could drop hosts, keys or a
     * protection, is a {@code manual} action, and not an edit.
     *
     * @throws IllegalArgumentException if the fix has no edit, or an edit lacks a value or a host that you have to choose, or names an
     *     unknown host
     * @throws KhaException with {@link ErrorCode#UNSUPPORTED} if the change cannot be made safely, or its result is not valid. An invalid
     *     definition may keep other errors than the one that the fix corrects
     */
    public static String edit(Path file, Fix fix) {
        return editor(Optional.empty()).of(file).following(fix);
    }

    /** The same as {@link #edit(Path, Fix)} for a file that refers to secrets of the caller. */
    public static String edit(Path file, Fix fix, Function<String, Secret> secrets) {
        return editor(Optional.of(secrets)).of(file).following(fix);
    }

    /** The same as {@link #edit(Path, Fix)} for a text. Its relative paths begin at the working directory. */
    public static String edit(String text, Fix fix) {
        return editor(Optional.empty()).of(text).following(fix);
    }

    /** The same as {@link #edit(String, Fix)} for a text that refers to secrets of the caller. */
    public static String edit(String text, Fix fix, Function<String, Secret> secrets) {
        return editor(Optional.of(secrets)).of(text).following(fix);
    }

    /**
     * Makes a file define a cluster. A new file gets the text of {@link #toYaml(Cluster)}; one that exists is changed as by {@link
     * #edit(Path, Cluster)}. Each secret that no definition has named, as after {@link Kha#adopt(Host)}, goes into a file beside it with
     * the mode 0600, to which the definition refers. A new file also keeps private documents out, such as an {@code authenticationConfig}
     * from a file: it refers to the file that has the text, or else to a new one beside it.
     *
     * <p>The write is atomic. A symbolic link stays, as does the file's mode, and its owner and group if this user may set them.
     *
     * <p>A file in UTF-16 becomes UTF-8.
     *
     * @return the changed lines as a diff, without secrets; empty if the file defined this cluster already
     * @throws KhaException with {@link ErrorCode#STALE_DEFINITION} unless this cluster, or one that it was made from by {@link
     *     Cluster#with}, was read from or written as the present text of the file and of those that it extends; also if the change cannot
     *     be made safely, or a secret's file exists with another content. Nothing is changed then
     */
    public static String write(Path file, Cluster cluster) throws IOException {
        return write(file, cluster, Optional.empty());
    }

    /** The same as {@link #write(Path, Cluster)} for a file that {@linkplain #read(Path, Function) refers to secrets of the caller}. */
    public static String write(Path file, Cluster cluster, Function<String, Secret> secrets) throws IOException {
        return write(file, cluster, Optional.of(secrets));
    }

    private static String write(Path file, Cluster cluster, Optional<Function<String, Secret>> secrets)
            throws IOException {
        var editor =
                Optional.of(file).filter(Files::exists).map(editor(secrets, Optional.empty(), cluster.wording())::of);
        return diff(editor.map(DefinitionEditor::text).orElse(""), DefinitionWriter.write(file, cluster, editor));
    }

    /** Makes the edits of {@link #edit(Path, Fix)} in the file, atomically, and returns the changed lines as a diff. */
    public static String write(Path file, Fix fix) throws IOException {
        return write(file, fix, editor(Optional.empty()).of(file));
    }

    /** The same as {@link #write(Path, Fix)} for a file that refers to secrets of the caller. */
    public static String write(Path file, Fix fix, Function<String, Secret> secrets) throws IOException {
        return write(file, fix, editor(Optional.of(secrets)).of(file));
    }

    private static String write(Path file, Fix fix, DefinitionEditor editor) throws IOException {
        var text = editor.following(fix);
        DefinitionWriter.replace(file, editor, text);
        return diff(editor.text(), text);
    }

    /**
     * Saves a text as a new file, atomically, for example a {@link Revision#definition()}. The text is not checked.
     *
     * @throws java.nio.file.FileAlreadyExistsException if the file exists
     */
    public static void create(Path file, String text) throws IOException {
        DefinitionWriter.create(file, text);
    }

    private static String diff(String before, String after) {
        UnaryOperator<String> plain = text -> LineEndings.toLf(GivenText.unmarked(text));
        return String.join("\n", DiffText.between(plain.apply(before), plain.apply(after)));
    }

    private static DefinitionEditor.Reading editor(Optional<Function<String, Secret>> secrets) {
        return editor(secrets, Optional.empty(), Wording.JAVA);
    }

    static DefinitionEditor.Reading editor(
            Optional<Function<String, Secret>> secrets, Optional<Confinement> confinement, Wording wording) {
        Function<DefinitionText, Draft> offline = definition -> {
            ManifestUrls.skip(definition.builder().values);
            return draft(definition);
        };
        return new DefinitionEditor.Reading(secrets, confinement, wording, offline, it -> cluster(it, wording));
    }

    /**
     * Returns a cluster as YAML, without the settings that have their default.
     *
     * <p><b>This is not the text that was read:</b> it has no comments, ranges or {@code extends}, and its paths are absolute. To change
     * a file, use {@link #write(Path, Cluster)}.
     *
     * @throws KhaException if the cluster has private keys or passwords that no definition has named; use {@link #toYaml(Cluster, Function)}
     */
    public static String toYaml(Cluster cluster) {
        return DefinitionText.yaml(cluster.draft, cluster.sources);
    }

    /**
     * Returns a cluster as YAML, without the settings that have their default. Like {@link #toYaml(Cluster)}, it keeps neither comments
     * nor relative paths.
     *
     * @param references returns the reference to write instead of the private key of a setting such as {@code pki.clusterCa.key}:
     *     {@code Map.of("file", setting)}, or the same with {@code "env"} or {@code "secret"}
     */
    public static String toYaml(Cluster cluster, Function<String, Map<String, String>> references) {
        return DefinitionText.yaml(cluster.draft, (where, _) -> references.apply(where));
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
        return DefinitionText.json(cluster.draft, (where, _) -> references.apply(where));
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
        return cluster(definition, wording, UnaryOperator.identity());
    }

    static Cluster cluster(DefinitionText definition, Wording wording, UnaryOperator<Located> judge) {
        var draft = draft(definition);
        var found = definition.problems(draft).stream().map(judge).toList();
        var problems = found.stream().map(Located::diagnostic).toList();
        var errors = Diagnostics.errors(problems);
        if (!errors.isEmpty()) {
            var shown = Diagnostics.errors(found.stream().map(Located::atPlace).toList());
            throw new InvalidClusterException(errors, shown, definition.name());
        }
        return new Cluster(draft, problems, Map.of(), wording, definition.sources());
    }

    static Draft draft(DefinitionText definition) {
        ManifestUrls.give(definition.builder().values, definition::manifest);
        return definition.builder().draft();
    }
}
