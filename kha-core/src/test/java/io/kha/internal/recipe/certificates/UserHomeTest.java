package io.kha.internal.recipe.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Secret;
import io.kha.fixtures.Needs;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the real commands as the user nobody, whose home is a temporary directory. */
class UserHomeTest {
    private static final String TEXT = "server: https://10.0.0.10:8443\nclient-key-data: c2VjcmV0\n";

    @TempDir
    Path directory;

    private Path home;
    private Path ofRoot;

    @BeforeEach
    void makeHome() throws IOException {
        Needs.root();
        Needs.program("setpriv");
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        home = Files.createDirectory(directory.resolve("the home"));
        Files.setOwner(
                home, home.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
        ofRoot = Files.writeString(
                Files.createDirectory(directory.resolve("etc")).resolve("config"), "server: root\n");
        Files.setPosixFilePermissions(ofRoot, PosixFilePermissions.fromString("rw-------"));
        var getent = Files.writeString(directory.resolve("getent"), "#!/bin/sh\necho 'nobody:x::::" + home + ":'\n");
        Files.setPosixFilePermissions(getent, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private UserHome probe() throws IOException {
        var command = new ProcessBuilder(UserHome.read("nobody").argv());
        command.environment().merge("PATH", directory.toString(), (usual, own) -> own + ":" + usual);
        try (var out = command.start().inputReader(UTF_8)) {
            return new UserHome("nobody", out.lines().toList());
        }
    }

    private static int write(UserHome seen) throws IOException, InterruptedException {
        var op = (Op.Exec) seen.written(Content.of(Secret.of(TEXT))).getFirst();
        assertFalse(op.argv().toString().contains("c2VjcmV0"));
        var process = new ProcessBuilder(op.argv()).start();
        try (var in = process.getOutputStream()) {
            in.write(op.content().inline());
        }
        return process.waitFor();
    }

    @Test
    void theUserGetsAPrivateFile() throws Exception {
        assertEquals(0, write(probe()));
        assertEquals(0, write(probe()));
        var now = probe();
        assertTrue(now.isPrivate() && now.hasRead(Content.of(TEXT).sha256()) && !now.isDenied(), now::toString);
        assertEquals(List.of("server: https://10.0.0.10:8443"), now.fields().lines());
        assertEquals(List.of("config"), List.of(home.resolve(".kube").toFile().list()));
    }

    @Test
    void aLinkAfterTheProbeLeadsToNothingOfRoot() throws Exception {
        var seen = probe();
        Files.createSymbolicLink(home.resolve(".kube"), ofRoot.getParent());
        assertNotEquals(0, write(seen));
        assertEquals("server: root\n", Files.readString(ofRoot));
        assertEquals(List.of("config"), List.of(ofRoot.getParent().toFile().list()));
        assertTrue(probe().isLink() && !probe().hasFile());
    }

    @Test
    void aDirectoryOfRootIsDenied() throws Exception {
        Files.createDirectory(home.resolve(".kube"));
        assertTrue(probe().isDenied());
    }
}
