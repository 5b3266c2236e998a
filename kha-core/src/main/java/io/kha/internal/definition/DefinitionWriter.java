package io.kha.internal.definition;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Secret;
import io.kha.internal.model.Draft;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Writes a definition's file, and beside it a file for each secret that has no reference yet. */
public final class DefinitionWriter implements SecretReferences {
    private final Path file;
    private final Sources known;
    private final Map<Path, Secret> secrets = new LinkedHashMap<>();
    private final List<Sources.Origin> origins;

    private DefinitionWriter(Path file, Sources known) {
        this.file = file;
        this.known = known;
        this.origins = new ArrayList<>(known.origins());
    }

    /** Edits the file with its editor, or creates it if there is none. */
    public static void write(Path file, Cluster cluster, Optional<DefinitionEditor> editor) throws IOException {
        var writer = new DefinitionWriter(file.toAbsolutePath(), Sources.in(cluster));
        var created = new ArrayList<Path>();
        try {
            if (editor.isEmpty()) {
                var text = DefinitionText.yaml(Draft.of(cluster), writer)
                        .replaceFirst("(?m)^network:\n  none: .*", "$0 # kha leaves the CNI plugin to you");
                writer.writeSecrets(created);
                Files.writeString(file, text, StandardOpenOption.CREATE_NEW);
                created.clear();
                return;
            }
            DefinitionText.document(Draft.of(cluster), writer); // collects the secrets
            writer.writeSecrets(created); // the editor reads its result
            var text = editor.get().toward(cluster, writer.known.with(writer.origins));
            replace(file.toRealPath(), text);
            created.removeIf(secret -> text.contains(secret.getFileName().toString()));
        } finally {
            for (var unused : created) {
                Files.deleteIfExists(unused);
            }
        }
    }

    @Override
    public Map<String, String> of(String where, Object secret) {
        var reference = known.of(where, secret);
        if (!reference.isEmpty() || !(secret instanceof Secret content)) {
            return reference;
        }
        var name = where.replaceAll("[/:\\\\]", "_");
        var other = secrets.put(file.resolveSibling(name), content);
        if (other != null && !Arrays.equals(other.reveal(), content.reveal())) {
            throw ErrorCode.LOCAL_IO.exception(
                    "two secrets would both go into the file " + name,
                    "rename one of the two files on the hosts, whose paths differ only in _ and /");
        }
        origins.add(new Sources.Origin(
                where, secret, Map.of("file", file.resolveSibling(name).toString())));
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
                created.add(createPrivate(path));
                Files.write(path, secret.getValue().reveal());
            } else if (!Arrays.equals(
                    Files.readAllBytes(path), secret.getValue().reveal())) {
                throw ErrorCode.LOCAL_IO.exception(
                        path + " has another secret, so kha does not overwrite it",
                        "move that file away, or give each cluster a directory of its own");
            }
        }
    }

    private static boolean hasModes(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    private static Path createPrivate(Path path) throws IOException {
        var mode = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
        return hasModes(path) ? Files.createFile(path, mode) : Files.createFile(path);
    }

    /** In one move, so that a full disk cannot leave half a definition. */
    private static void replace(Path file, String text) throws IOException {
        var part = createPrivate(file.resolveSibling(".kha-" + UUID.randomUUID() + ".part"));
        try {
            Files.writeString(part, text);
            if (hasModes(file)) {
                Files.setPosixFilePermissions(part, Files.getPosixFilePermissions(file));
            }
            Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(part);
        }
    }
}
