package io.kha.internal.userfiles;

import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.internal.util.GivenText;
import io.kha.internal.util.IoErrors;
import io.kha.internal.util.LineEndings;
import io.kha.internal.util.LocalPaths;
import io.kha.internal.util.Logins;
import io.kha.internal.util.ManifestObjects;
import io.kha.internal.util.NoBreakSpaces;
import io.kha.internal.util.Tabs;
import io.kha.internal.util.UnreadableYaml;
import io.kha.internal.util.YamlDocuments;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.error.YAMLException;

/**
 * A manifest, read or downloaded when the definition named it: a plan and its apply have the same text.
 *
 * @param source the file or the URL; empty for a given text
 * @param text empty if it could not be had
 * @param trouble why it could not be had or is no manifest; else empty
 * @param code the kind of that trouble
 */
public record GivenManifest(String source, String text, String trouble, ErrorCode code) {
    public static final int LIMIT = YamlDocuments.LONGEST;

    private static final Pattern COMMENT = Pattern.compile("\\s*+(---)?\\s*+(#.*)?");

    public GivenManifest(String source, String text, String trouble) {
        this(source, text, trouble, ErrorCode.INVALID_DEFINITION);
    }

    /** A text. It ends with a line end, by which a definition tells it from the name of a file. */
    public static GivenManifest of(String text) {
        if (Objects.requireNonNull(text, "manifest").length() > LIMIT) {
            return new GivenManifest("", "", "the manifest has more than " + LIMIT + " characters");
        }
        if (text.matches("[\\w./~][^\\r\\n]*") && !text.contains(": ")) { // not shown: a URL may have a password
            return new GivenManifest(
                    "",
                    "",
                    "the manifest's text looks like a name, not like YAML. Pass a file as a Path, and a URL as a URI");
        }
        return checked("", LineEndings.toLf(GivenText.unmarked(text.endsWith("\n") ? text : text + "\n")));
    }

    /** Stands in for a URL that is not asked. */
    public static GivenManifest skipped(URI url) {
        return new GivenManifest(url.toString(), "{kind: List, items: []}\n", "");
    }

    /** Reads a {@code file:} or {@code jar:} URI. The entry of a jar counts as a text, because no definition can name it. */
    static GivenManifest resource(URI uri) {
        try {
            if ("file".equalsIgnoreCase(uri.getScheme())) {
                return readAll(Path.of(uri));
            }
            var connection = uri.toURL().openConnection();
            connection.setUseCaches(false); // or the jar stays open
            try (var in = connection.getInputStream()) {
                var bytes = in.readNBytes(LIMIT + 1);
                var read = of("", bytes, bytes.length > LIMIT ? uri + " is larger than " + (LIMIT >> 20) + " MiB" : "");
                return read.trouble.isEmpty() ? of(read.text) : read;
            }
        } catch (IOException | IllegalArgumentException e) {
            return new GivenManifest("", "", Logins.masked("cannot read " + uri + " (" + e + ")"));
        }
    }

    public static GivenManifest read(Path file) {
        var given = GivenFile.read(Objects.requireNonNull(file, "manifest"), LIMIT);
        return of(file.toAbsolutePath().toString(), given.bytes(), given.trouble());
    }

    /** Reads a file, or the manifests in a folder in the order of their names, but not those in its folders. */
    public static GivenManifest readAll(Path path) {
        if (!Files.isDirectory(Objects.requireNonNull(path, "manifests"))) {
            return read(path);
        }
        var source = path.toAbsolutePath().toString();
        var text = new StringBuilder();
        try (var files = Files.list(path)) {
            var manifests = files.filter(file ->
                            file.getFileName().toString().matches("[^.].*\\.(ya?ml|json)") && !Files.isDirectory(file))
                    .sorted(LocalPaths.ORDER)
                    .toList();
            for (var file : manifests) { // first, because its patches are no whole objects
                if (file.getFileName().toString().startsWith("kustomization.")) {
                    var trouble = "the directory has " + file.getFileName()
                            + ", but kha does not run kustomize and accepts only the output of kustomize";
                    return new GivenManifest(source, "", trouble);
                }
            }
            if (manifests.stream().mapToLong(GivenManifest::size).sum() > LIMIT) {
                return new GivenManifest(
                        source,
                        "",
                        "the directory's manifests are larger than " + (LIMIT >> 20) + " MiB together: " + path);
            }
            var limit = YamlDocuments.commonLimit();
            for (var file : manifests) {
                var one = read(file);
                var trouble = one.troubleInFolder(limit);
                if (!trouble.isEmpty()) {
                    return new GivenManifest(source, "", file.getFileName() + ": " + trouble);
                }
                text.append("---\n").append(one.text()).append(one.text().endsWith("\n") ? "" : "\n");
            }
        } catch (IOException e) {
            return new GivenManifest(
                    source, "", "the directory cannot be read: " + path + " (" + IoErrors.reason(e) + ")");
        }
        return text.isEmpty()
                ? new GivenManifest(source, "", "the directory has no file that ends in .yaml, .yml or .json: " + path)
                : checked(source, text.toString());
    }

    private static long size(Path file) {
        try {
            return Files.size(file);
        } catch (IOException _) {
            return 0; // reading it tells the cause
        }
    }

    /**
     * A file may have only comments there. One without any text is refused: it was probably cut off, and its objects would be deleted.
     * The objects are checked now, because a plan no longer knows which file has them.
     */
    private String troubleInFolder(Consumer<Object> limit) {
        if (!trouble.isEmpty()) {
            return !text.isBlank() && text.lines().allMatch(COMMENT.asMatchPredicate()) ? "" : trouble;
        }
        try {
            ManifestObjects.of(text).forEach(limit);
            return "";
        } catch (UnreadableYaml _) {
            return "with this file, the directory has more than " + YamlDocuments.MOST_VALUES + " keys and values, or "
                    + LIMIT + " characters";
        } catch (KhaException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** Whether a trouble with this code is that a URL gave no content. */
    public static boolean isDownloadFailure(ErrorCode code) {
        return code.equals(ErrorCode.DOWNLOAD_FAILED) || code.equals(ErrorCode.DOWNLOAD_REFUSED);
    }

    public boolean isFromUrl() {
        return source.matches("(?i)https?://.*");
    }

    /** The content of a file or a URL, unless there was trouble getting it. */
    public static GivenManifest of(String source, byte[] bytes, String trouble) {
        var unreadable =
                trouble.isEmpty() ? GivenText.trouble(bytes).map("the manifest's "::concat) : Optional.of(trouble);
        if (unreadable.isPresent()) {
            return new GivenManifest(source, "", unreadable.get());
        }
        return checked(source, GivenText.of(bytes));
    }

    private static GivenManifest checked(String source, String text) {
        if (GivenText.isWebPage(text)) {
            return new GivenManifest(source, text, "the manifest is a web page, not YAML");
        }
        try {
            var trouble = YamlDocuments.read(text).isEmpty() ? "the manifest is empty" : spaceTrouble(text);
            return new GivenManifest(source, Tabs.readable(text), trouble);
        } catch (UnreadableYaml e) {
            return new GivenManifest(source, text, e.about("the manifest") + NoBreakSpaces.hint(text, e.line()));
        } catch (YAMLException _) {
            return new GivenManifest(source, text, ""); // its tabs are those of JSON
        }
    }

    /** Only for a manifest that no plan accepts: any other may be in force, and in a history or a backup. */
    private static String spaceTrouble(String text) {
        var line = NoBreakSpaces.misplaced(text);
        try {
            line.ifPresent(_ -> ManifestObjects.of(text));
            return "";
        } catch (KhaException _) {
            return "the manifest's " + NoBreakSpaces.in(line.orElseThrow());
        }
    }
}
