package io.kha.internal.operations;

import io.kha.internal.recipe.diagnosis.Item;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes the archive of a diagnosis: a ZIP file of texts, each without secrets and within its limit. */
final class DiagnosisFile implements Closeable {
    /** The most bytes of a text about the whole cluster. There are fewer than ten. */
    static final int DOCUMENT = 500_000;

    private static final String START_CUT = "[kha left out what came before]\n";
    private static final String END_CUT = "\n[kha left out the rest]\n";

    private final ZipOutputStream zip;
    private final SecretFilter filter;
    private final LocalDateTime at;

    DiagnosisFile(Path file, SecretFilter filter, Instant at) throws IOException {
        this.zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)));
        this.filter = filter;
        this.at = LocalDateTime.ofInstant(at, ZoneOffset.UTC);
    }

    /** Adds the beginning of a text about the whole cluster. */
    void document(String name, String text) throws IOException {
        var clean = filter.text(text.endsWith("\n") ? text : text + "\n");
        var bytes = clean.getBytes(StandardCharsets.UTF_8);
        int kept = DOCUMENT - END_CUT.length() - 2; // half a character becomes one of three bytes
        write(name, bytes.length <= DOCUMENT ? clean : new String(bytes, 0, kept, StandardCharsets.UTF_8) + END_CUT);
    }

    /**
     * Adds the end of what a host has said.
     *
     * @param said at most the last {@code limit} bytes
     * @param closing a last line of kha's own, or nothing
     */
    void item(String folder, Item item, String said, String closing, int limit) throws IOException {
        // The host has cut the first line anywhere, perhaps between the name of a secret and its value.
        boolean cut = size(said) >= limit;
        var whole = !cut ? said : said.contains("\n") ? said.substring(said.indexOf('\n') + 1) : "";
        var clean = (item.kind() == Item.Kind.SETTINGS ? filter.settings(whole) : filter.text(whole)) + closing;
        var name = folder + "/" + item.name();
        write(name, cut || size(clean) > limit ? lastLines(clean, limit) : clean);
    }

    private static String lastLines(String text, int limit) {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        int from = Math.clamp(bytes.length - limit + START_CUT.length(), 0, bytes.length);
        while (from > 0 && from < bytes.length && bytes[from - 1] != '\n') {
            from++;
        }
        return limit < START_CUT.length()
                ? ""
                : START_CUT + new String(bytes, from, bytes.length - from, StandardCharsets.UTF_8);
    }

    private static int size(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    private void write(String name, String text) throws IOException {
        var entry = new ZipEntry(name);
        entry.setTimeLocal(at);
        zip.putNextEntry(entry);
        zip.write(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}
