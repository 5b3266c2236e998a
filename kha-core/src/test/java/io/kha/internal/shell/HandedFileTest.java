package io.kha.internal.shell;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.kha.Host;
import io.kha.fixtures.Needs;
import io.kha.internal.handover.Handover;
import io.kha.internal.handover.Receiver;
import io.kha.internal.handover.Share;
import io.kha.transport.Batch;
import io.kha.transport.Content;
import io.kha.transport.Digests;
import io.kha.transport.Lease;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import io.kha.transport.Reply;
import io.kha.transport.Watch;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.mockito.ArgumentCaptor;

/** Hosts hand a file on with the real sshd and sftp. Each host is a folder and an address on loopback. */
@Timeout(120)
@Tag("slow")
class HandedFileTest {
    private final String network = "127." + (1 + new Random().nextInt(250)) + "." + new Random().nextInt(250) + ".";
    private List<Host> hosts = List.of(host(1), host(2), host(3));
    private final List<AutoCloseable> open = new ArrayList<>();
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final byte[] bytes = new byte[1_200_000]; // too few for the link to count as fast
    private Path folder;
    private Content.Local file;
    private Handover handover;

    private Host host(int number) {
        return Host.of("h" + number, network + number);
    }

    @BeforeEach
    void begin() throws Exception {
        Needs.root();
        Needs.program("sshd");
        Files.createDirectories(Path.of("/run/sshd"));
        folder = Files.createTempDirectory(Path.of("/run"), "kha-test"); // sshd refuses a root below /tmp
        // Hosts keep no copy on a disk that is five sixths full, which this machine's may be.
        assertEquals(0, run("mount", "-t", "tmpfs", "-o", "size=8g,mode=700", "none", folder.toString()));
        new Random(1).nextBytes(bytes);
        offer();
    }

    private void offer() throws IOException {
        file = new Content.Local(Files.write(folder.resolve("program"), bytes), bytes.length, Digests.sha256(bytes));
        handover = new Handover(Map.of(file.sha256(), List.of("h1", "h2", "h3")), hosts, System::nanoTime);
    }

    @AfterEach
    void end() throws Exception {
        for (var each : open) {
            each.close();
        }
        if (folder != null) {
            run("umount", "--lazy", folder.toString());
            run("rm", "-rf", folder.toString());
        }
    }

    private final class Writer {
        final Host host;
        final Path state;
        final ShellConnection connection;
        final Lease lease;

        Writer(int index, LocalShell shell) throws InterruptedException {
            host = hosts.get(index);
            state = folder.resolve(host.name());
            connection = new ShellConnection(shell, Elevation.NONE, state.toString()).handingOn(true);
            lease = connection.lease("test", false);
            open.addAll(List.of(lease, connection));
        }

        Writer(int index) throws InterruptedException {
            this(index, Shells.host(List.of()));
        }

        /** The second operation shows that the input stays in step. */
        void install() throws InterruptedException, IOException {
            var begun = new ArrayList<Integer>();
            var reply = attempt(begun);
            assertEquals(
                    List.of(0, 0), reply.results().stream().map(OpResult::exit).toList(), reply::toString);
            assertEquals(List.of(0, 1), begun);
            assertArrayEquals(bytes, Files.readAllBytes(state.resolve("program")));
        }

        Reply attempt(List<Integer> begun) throws InterruptedException {
            var ops = List.<Op>of(
                    write(file, "program"),
                    new Op.Exec(
                            List.of("grep", "-qx", "after"),
                            Content.of("after\n"),
                            null,
                            java.time.Duration.ofSeconds(30),
                            Map.of()));
            var watch = new Watch() {
                @Override
                public void begin(int index) {
                    begun.add(index);
                }
            };
            return new Share(handover, host, warnings::add, () -> {})
                    .during(() -> connection.execute(new Batch(ops, List.of(), lease.epoch()), watch));
        }

        Op write(Content content, String name) {
            return new Op.WriteFile(state.resolve(name).toString(), "0755", "root:root", content);
        }

        Path copies() {
            return state.resolve("copies." + lease.epoch());
        }

        List<String> left() throws IOException {
            try (var files = Files.list(state)) {
                return files.map(path -> path.getFileName().toString())
                        .filter(name -> name.startsWith("copies"))
                        .toList();
            }
        }

        boolean listens() throws IOException {
            try (var socket = new Socket(host.address(), Handover.PORT)) {
                return socket.isConnected();
            } catch (ConnectException _) {
                return false;
            }
        }
    }

    static List<List<String>> shells() {
        return Shells.all();
    }

    @ParameterizedTest
    @MethodSource("shells")
    void a_file_leaves_the_controller_once_and_the_server_ends_with_the_lease(List<String> shell) throws Exception {
        var first = new Writer(0, Shells.host(shell));
        first.install();
        assertEquals(List.of(), warnings);
        Files.delete(file.path());
        var second = new Writer(1, Shells.host(shell));
        second.install();

        assertEquals(List.of(), warnings);
        assertTrue(first.listens());
        assertFalse(second.listens());
        assertEquals(List.of(), second.left());
        first.lease.close();
        eventually(() -> !first.listens() && first.left().isEmpty());
    }

    @Test
    void a_changed_copy_is_not_used_and_the_controller_sends_the_file() throws Exception {
        var first = new Writer(0);
        first.install();
        var copy = first.copies().resolve("files").resolve(file.sha256());
        Files.write(copy, new byte[bytes.length]);
        new Writer(1).install();

        assertEquals(1, warnings.size());
        assertTrue(
                warnings.getFirst().contains("cannot fetch them from h1 at port 10222: what arrived has the sha256"),
                warnings::toString);
    }

    @Test
    void a_host_that_cannot_reach_another_says_why_and_gets_the_file() throws Exception {
        var first = new Writer(0);
        first.install();
        first.lease.close();
        eventually(() -> !first.listens());
        new Writer(1).install();

        assertEquals(1, warnings.size());
        assertTrue(warnings.getFirst().contains("port 10222: Connection refused"), warnings::toString);
    }

    @Test
    void a_host_whose_port_is_taken_says_so_and_the_next_one_serves() throws Exception {
        open.add(new java.net.ServerSocket(Handover.PORT, 1, java.net.InetAddress.getByName(network + 1)));
        var first = new Writer(0);
        first.install();
        new Writer(1).install();
        Files.delete(file.path());
        new Writer(2).install();

        assertEquals(
                List.of("this host cannot forward files to other hosts: sshd does not listen on port 10222 of "
                        + network + 1),
                warnings);
        assertEquals(List.of(), first.left());
    }

    @Test
    void a_transfer_that_takes_too_long_fails_its_operation_and_no_line_of_the_file_is_run() throws Exception {
        var line = "named-in-the-file\n".getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(line, 0, bytes, 0, line.length);
        offer();
        standIn("named-in-the-file", "touch " + folder.resolve("ran"));
        var first = new Writer(0, standIn("dd", "[ \"$1\" != bs=1048576 ] || exit 137; exec /bin/dd \"$@\""));
        var reply = first.attempt(new ArrayList<>());

        assertFalse(Files.exists(folder.resolve("ran")));
        assertEquals(List.of(137), reply.results().stream().map(OpResult::exit).toList(), reply::toString);
        assertEquals(List.of(), first.left());
    }

    /** The disk has 60 GiB, in blocks of one MiB. */
    @ParameterizedTest
    @CsvSource({"10244, false, 1", "12000, false, 0", "12400, true, 0"})
    void no_copy_brings_a_disk_near_the_kubelets_limit(int free, boolean serves, int warned) throws Exception {
        var stat = "[ \"$3\" != '%a %b %S' ] || exec echo " + free + " 61440 1048576; exec /bin/stat \"$@\"";
        var first = new Writer(0, standIn("stat", stat));
        first.install();

        assertEquals(serves, first.listens());
        assertEquals(warned, warnings.size(), warnings::toString);
    }

    @Test
    void hosts_without_sshd_or_sftp_say_so_and_get_the_file() throws Exception {
        new Writer(0, Shells.after("mount --bind /dev/null " + Needs.program("sshd"))).install();
        new Writer(1).install();
        new Writer(2, Shells.after("mount --bind /dev/null " + Needs.program("sftp"))).install();

        assertEquals(2, warnings.size(), warnings::toString);
        assertTrue(warnings.get(0).endsWith("there is no program sshd"), warnings::toString);
        assertTrue(warnings.get(1).contains("'sftp'"), warnings::toString);
    }

    @Test
    void a_file_is_handed_on_over_ipv6() throws Exception {
        var loopback = Path.of("/proc/net/if_inet6");
        assumeTrue(Files.exists(loopback) && Files.readString(loopback).contains(" lo"), "needs IPv6 on loopback");
        hosts = List.of(Host.of("h1", "::1"), Host.of("h2", "::1"));
        offer();
        new Writer(0).install();
        Files.delete(file.path());
        new Writer(1).install();

        assertEquals(List.of(), warnings);
    }

    /** A host on which a script takes the place of a program. */
    private LocalShell standIn(String program, String script) throws IOException {
        var programs = Files.createDirectories(folder.resolve("programs"));
        var path = Files.writeString(programs.resolve(program), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
        return Shells.after("mount --bind " + programs + " /usr/local/sbin");
    }

    @Test
    void the_server_ends_when_the_lease_is_killed() throws Exception {
        var first = new Writer(0);
        first.install();
        first.connection.close();

        eventually(() -> !first.listens() && first.left().isEmpty());
    }

    @Test
    void the_next_lease_removes_what_a_loss_of_power_has_left() throws Exception {
        Files.createDirectories(folder.resolve("h1/copies.7/files"));
        assertEquals(List.of(), new Writer(0).left());
    }

    @Test
    void the_key_only_reads_files_by_their_digests_and_only_from_the_clusters_addresses() throws Exception {
        var first = new Writer(0);
        first.install();
        var keys = keysFor(hosts.get(1), first.write(file, "program"));
        var key = Files.write(folder.resolve("key"), Base64.getDecoder().decode(keys.login()));
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
        Files.writeString(folder.resolve("known"), "peer ecdsa-sha2-nistp256 " + keys.host() + "\n");
        var get = "get /" + file.sha256() + " " + folder.resolve("got");

        assertEquals(0, sftp(2, get));
        assertEquals(255, sftp(9, get));
        assertEquals(1, sftp(2, "get /../host " + folder.resolve("got")));
        assertEquals(1, sftp(2, "get /* " + folder));
        assertEquals(1, sftp(2, "put " + key + " /new"));
        assertEquals(1, client("ssh", 2, "nobody@" + network + 1, "true"));
    }

    /** What a host is told when it asks for the file. */
    private Receiver.Keys keysFor(Host host, Op op) throws Exception {
        var receiver = mock(Receiver.class);
        var told = ArgumentCaptor.forClass(Receiver.Keys.class);
        when(receiver.room()).thenReturn(Receiver.Room.PASS);
        when(receiver.fetch(any(), told.capture(), anyBoolean()))
                .thenReturn(new Receiver.Answer(Receiver.State.HAS, null, ""));
        new Share(handover, host, warnings::add, () -> {}).obtain(op, receiver);
        verify(receiver, never().description("no host serves the file: " + warnings)).stream(any());
        verify(receiver, never().description("the host has no room to keep the file"))
                .send(any());
        return told.getValue();
    }

    private int sftp(int from, String command) throws Exception {
        var batch = Files.writeString(folder.resolve("batch"), command + "\n", StandardCharsets.UTF_8);
        return client("sftp", from, "-b", batch.toString(), "nobody@" + network + 1);
    }

    private int client(String program, int from, String... more) throws Exception {
        var words = new ArrayList<>(List.of(program, "-F", "/dev/null", "-i", folder + "/key"));
        words.addAll(List.of("-oPort=" + Handover.PORT, "-oBindAddress=" + network + from, "-oBatchMode=yes"));
        words.addAll(
                List.of("-oHostKeyAlias=peer", "-oUserKnownHostsFile=" + folder + "/known", "-oIdentitiesOnly=yes"));
        words.addAll(List.of(more));
        return run(words.toArray(String[]::new));
    }

    private static int run(String... words) throws Exception {
        var process = new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        process.getOutputStream().close();
        return process.waitFor();
    }

    /** The test's timeout ends the wait. */
    private static void eventually(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            Thread.sleep(20);
        }
    }
}
