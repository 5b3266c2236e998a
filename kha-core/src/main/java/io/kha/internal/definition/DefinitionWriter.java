package io.kha.internal.definition;

import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Secret;
import io.kha.internal.model.ClusterParts;
import io.kha.internal.userfiles.ContentOrigin;
import io.kha.internal.util.GivenText;
import io.kha.internal.util.NewFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes a definition's file, and beside it a file for each secret or private document that has no reference yet. */
public final class DefinitionWriter implements SecretReferences {
    private static final String WHAT = "definition";

    /** Held from the last look at a file until it is replaced, so that no other thread writes in between. */
    private static final Object WRITING = new Object();

    private final Path file;
    private final Sources known;
    private final boolean isNew;
    private final Map<Path, Secret> secrets = new LinkedHashMap<>();
    private final List<ContentOrigin> origins;

    private DefinitionWriter(Path file, Sources known, boolean isNew) {
        this.file = file;
        this.known = known;
        this.isNew = isNew;
        this.origins = new ArrayList<>(known.origins());
    }

    /** Edits the file with its editor, or creates it if there is none. Returns its new text. */
    public static String write(Path file, Cluster cluster, Optional<DefinitionEditor> editor) throws IOException {
        var writer = new DefinitionWriter(file.toAbsolutePath(), ClusterSources.of(cluster), editor.isEmpty());
        var created = new ArrayList<Path>();
        try {
            String text;
            if (editor.isEmpty()) {
                text = DefinitionText.yaml(ClusterParts.draft(cluster), writer)
                        .replaceFirst("(?m)^network:\n  none: .*", "$0 # kha leaves the CNI plugin to you");
                writer.writeSecrets(created);
                create(file, text);
                created.clear();
            } else {
                DefinitionText.document(ClusterParts.draft(cluster), writer); // collects the secrets
                writer.writeSecrets(created); // the editor reads its result
                text = editor.get().toward(cluster, writer.known.with(writer.origins), true);
                replace(file, editor.get(), text);
                editor.get().seen().all().forEach(writer.known.seen()::written);
            }
            writer.known.seen().written(SeenTexts.Text.of(file, text));
            return text;
        } finally {
            writer.deleteUnused(created);
        }
    }

    /** Fails if the file exists. */
    public static void create(Path file, String text) throws IOException {
        synchronized (WRITING) {
            NewFile.create(file, WHAT, text);
        }
    }

    /** Saves an editor's result, unless the file or one of its bases has changed since the editor read them. */
    public static void replace(Path file, DefinitionEditor editor, String text) throws IOException {
        if (text.equals(editor.text())) {
            return;
        }
        synchronized (WRITING) {
            NewFile.replace(file, WHAT, part -> {
                NewFile.synced(part, text);
                editor.seen().requireUnchanged(file);
                return part;
            });
        }
    }

    @Override
    public Map<String, String> of(String where, Object secret) {
        var reference = known.of(where, secret);
        return reference.isEmpty() && secret instanceof Secret content ? beside(where, content) : reference;
    }

    /** In a file that exists, the editor keeps a document's reference, and refuses another text for it. */
    @Override
    public Object document(String where, String text) {
        if (!isNew || !PrivateDocuments.has(known, where)) {
            return text;
        }
        var reference = known.of(where, text);
        return reference.isEmpty() ? beside(where, Secret.of(text)) : reference;
    }

    private Map<String, String> beside(String where, Secret content) {
        var name = where.replaceAll("[/:\\\\]", "_");
        var other = secrets.put(file.resolveSibling(name), content);
        if (other != null && !Arrays.equals(other.reveal(), content.reveal())) {
            throw ErrorCode.LOCAL_IO.exception(
                    "two secrets would both go into the file " + name,
                    "rename one of the two files on the hosts, whose paths differ only in _ and /");
        }
        origins.add(new ContentOrigin(
                where, content, Map.of("file", file.resolveSibling(name).toString())));
        return Map.of("file", name);
    }

    @Override
    public boolean withholds() {
        return true; // whether an edit would write such a text, the editor decides
    }

    private void writeSecrets(List<Path> created) throws IOException {
        for (var secret : secrets.entrySet()) {
            var path = secret.getKey();
            if (!Files.exists(path)) {
                var bytes = secret.getValue().reveal();
                NewFile.whole(path, "secret", part -> Files.write(part, bytes, WRITE, SYNC));
                created.add(path);
            } else if (!Arrays.equals(
                    Files.readAllBytes(path), secret.getValue().reveal())) {
                throw ErrorCode.LOCAL_IO.exception(
                        path + " has another secret, so kha does not overwrite it",
                        "move that file away, or give each cluster a directory of its own");
            }
        }
    }

    /** Goes by the file as it is now: after a refusal, it is another writer's, and may need the same secrets. */
    private void deleteUnused(List<Path> created) throws IOException {
        var text = !created.isEmpty() && Files.exists(file) ? GivenText.of(Files.readAllBytes(file)) : "";
        for (var secret : created) {
            if (!text.contains(secret.getFileName().toString())) {
                Files.deleteIfExists(secret);
            }
        }
    }
}
