package io.kha.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.ssh.KnownHosts.Mark;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files of known hosts, as programs and people save them. */
class KnownHostsTest {
    private static final String KEY = "ssh-ed25519 "
            + Base64.getEncoder()
                    .encodeToString(
                            ("\0\0\0\013ssh-ed25519\0\0\0 " + "k".repeat(32)).getBytes(StandardCharsets.US_ASCII));

    @TempDir
    Path folder;

    private long lines(byte[] file, String address, Mark mark) throws IOException {
        Path path = Files.write(folder.resolve("known_hosts"), file);
        return KnownHosts.read(List.of(path), address, 22).of(address, 22, mark).size();
    }

    @Test
    void a_file_is_read_in_every_encoding() throws Exception {
        String text = "10.0.0.11 " + KEY + "\r\n# a comment\r\n@revoked 10.0.0.12 " + KEY + " \r\n";
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            for (String mark : charset.equals(StandardCharsets.UTF_8) ? List.of("", "\ufeff") : List.of("\ufeff")) {
                byte[] file = (mark + text).getBytes(charset);
                assertEquals(1, lines(file, "10.0.0.11", Mark.KEY), charset + mark);
                assertEquals(1, lines(file, "10.0.0.12", Mark.REVOKED), charset + mark);
            }
        }
    }

    @Test
    void an_address_is_found_as_typed_and_as_openssh_writes_it() throws Exception {
        for (String written : List.of("2001:db8::1", "2001:DB8:0::1")) {
            byte[] file = (written + " " + KEY).getBytes(StandardCharsets.US_ASCII);
            assertEquals(1, lines(file, "2001:DB8:0::1", Mark.KEY), written);
        }
        byte[] but = ("*,!2001:db8::1 " + KEY).getBytes(StandardCharsets.US_ASCII);
        assertEquals(0, lines(but, "2001:DB8:0::1", Mark.KEY));
        assertEquals(1, lines(but, "2001:DB8:0::2", Mark.KEY));
    }
}
