package io.kha.internal.render;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The files of a case's host at one moment. A folder's path ends with a slash. */
record ScriptFiles(Map<String, File> files) {
    record File(String text, String mode, String link) {
        @Override
        public String toString() {
            return link.isEmpty() ? "mode " + mode + ", text <" + text + ">" : "a link to " + link;
        }
    }

    static ScriptFiles read(Path archive) throws IOException {
        var files = new TreeMap<String, File>();
        try (var tar = new TarArchiveInputStream(new BufferedInputStream(Files.newInputStream(archive)))) {
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                var text = new String(tar.readNBytes((int) entry.getSize()), StandardCharsets.UTF_8);
                files.put(
                        "/" + entry.getName(),
                        entry.isLink()
                                ? Objects.requireNonNull(files.get("/" + entry.getLinkName()))
                                : new File(text, Integer.toOctalString(entry.getMode() & 4095), entry.getLinkName()));
            }
        }
        return new ScriptFiles(files);
    }

    /** How these files differ from what is expected. A file that is not named must be as it was before. */
    List<String> differences(ScriptFiles before, Map<String, JsonNode> expected) {
        var found = new ArrayList<String>();
        var paths = new TreeSet<>(files.keySet());
        paths.addAll(before.files.keySet());
        for (var path : paths) {
            var is = files.get(path);
            var was = before.files.get(path);
            var wanted = expected.containsKey(path)
                    ? expected.get(path)
                    : expected.entrySet().stream()
                            .filter(each -> each.getKey().contains("*") && ScriptCase.fits(each.getKey(), path))
                            .map(Map.Entry::getValue)
                            .findFirst()
                            .orElse(null);
            if (wanted == null ? !path.endsWith("/") && !Objects.equals(is, was) : !fits(path, wanted, is, was)) {
                found.add("%s: expected %s, but found %s"
                        .formatted(path, wanted == null ? "no change" : wanted, is == null ? "nothing" : is));
            }
        }
        expected.forEach((pattern, wanted) -> {
            if (!wanted.isNull()
                    && !wanted.has("optional")
                    && !paths.contains(pattern)
                    && paths.stream().noneMatch(path -> ScriptCase.fits(pattern, path))) {
                found.add(pattern + " is missing");
            }
        });
        return found;
    }

    private static boolean fits(String path, JsonNode wanted, @Nullable File is, @Nullable File was) {
        for (var each : wanted.properties()) {
            if (!Set.of("text", "has", "lacks", "mode", "link", "optional").contains(each.getKey())) {
                throw new IllegalArgumentException(path + " has the unknown key " + each.getKey());
            }
        }
        if (is == null || wanted.isNull()) {
            return is == null && (wanted.isNull() || wanted.has("optional"));
        }
        if (wanted.has("link") || !is.link.isEmpty()) {
            return wanted.has("link") ? wanted.path("link").asString().equals(is.link) : wanted.has("optional");
        }
        var text = wanted.isObject() ? wanted.path("text") : wanted;
        return is.mode.equals(wanted.path("mode").asString(was == null || !was.link.isEmpty() ? is.mode : was.mode))
                && (text.isMissingNode() || is.text.equals(text.asString()) || is.text.equals(text.asString() + "\n"))
                && ScriptCase.texts(wanted.path("has")).stream().allMatch(part -> has(is.text, part))
                && ScriptCase.texts(wanted.path("lacks")).stream().noneMatch(part -> has(is.text, part));
    }

    static boolean has(String text, String part) {
        return ScriptCase.fits("*" + part + "*", text);
    }
}
