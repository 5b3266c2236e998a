package io.kha.internal.operations;

import static org.junit.jupiter.api.Assertions.*;

import io.kha.Backup;
import io.kha.Secret;
import io.kha.Wording;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupFileTest {
    private static String cause(Path file) {
        return assertThrows(
                        IOException.class,
                        () -> BackupFile.read(file, Backup.at(file), OutputStream.nullOutputStream(), Wording.JAVA))
                .getMessage();
    }

    @Test
    void aFileThatIsMissingEmptyOrCutSaysSo(@TempDir Path folder) throws IOException {
        var whole = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(whole)) {
            zip.setLevel(Deflater.NO_COMPRESSION);
            zip.putNextEntry(new ZipEntry("backup.json"));
            zip.write("{\"format\": 1}".getBytes(StandardCharsets.UTF_8));
        }
        var file = folder.resolve("backup");

        assertEquals("there is no such file", cause(file));
        assertEquals("the file is empty", cause(Files.write(file, new byte[0])));
        for (int length = 30; length < 70; length++) {
            assertEquals("the file is cut off", cause(Files.write(file, Arrays.copyOf(whole.toByteArray(), length))));
        }
    }

    @Test
    void tooManyFilesAreRefusedAndNotLeftOut(@TempDir Path folder) throws IOException {
        var file = folder.resolve("backup");
        try (var zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            for (int i = 0; i <= 4096; i++) {
                zip.putNextEntry(new ZipEntry("etc/kubernetes/files/" + i));
            }
        }
        assertTrue(cause(file).contains("more than 4096 keys and files"));
    }

    @Tag("slow")
    @Test
    void aKeyMayLoseOrGainItsLineEnd() throws IOException {
        assertEquals(100, decrypted("key\n", "key").length);
        assertEquals(100, decrypted("key", "key\n").length);
        var wrong = assertThrows(IOException.class, () -> decrypted("key", "key "));
        assertTrue(BackupFile.cause(wrong).contains("the passphrase is wrong"));
    }

    private static byte[] decrypted(String written, String given) throws IOException {
        var backup = Backup.at(Path.of("backup"));
        var file = new ByteArrayOutputStream();
        try (var out = BackupCipher.around(file, backup.encrypted(Secret.of(written)), new SecureRandom())) {
            out.write(Arrays.copyOf(new byte[] {'P', 'K', 3, 4}, 100));
        }
        var raw = new BufferedInputStream(new ByteArrayInputStream(file.toByteArray()));
        try (var in = BackupCipher.around(raw, backup.encrypted(Secret.of(given)), Wording.JAVA)) {
            return in.readAllBytes();
        }
    }
}
