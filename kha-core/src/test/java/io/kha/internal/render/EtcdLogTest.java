package io.kha.internal.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.internal.util.Protobuf;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The reader of etcd's WAL, on files that real etcds wrote and on generated ones. */
class EtcdLogTest {
    private static final Path RECORDED = Path.of("src/test/resources/wal");

    @TempDir
    Path member;

    static List<Path> releases() throws IOException {
        try (var all = Files.list(RECORDED)) {
            return all.filter(Files::isDirectory).sorted().toList();
        }
    }

    static IntStream seeds() {
        return IntStream.range(0, 20);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void endsWhereEtcdSaid(Path release) throws IOException {
        for (var name : List.of("small", "large", "empty", "snapshots", "overwritten")) {
            var reported = Files.readString(release.resolve(name + ".txt")).strip();
            begins(reported, read(Files.readAllBytes(release.resolve(name + ".wal"))));
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aTornEntryDoesNotCount(Path release) throws IOException {
        var wal = Files.readAllBytes(release.resolve("large.wal"));
        var whole = read(wal).output().split(" ", -1);
        int sector = (Integer.parseInt(whole[4]) - 3000) / 512 * 512;
        Arrays.fill(wal, sector, sector + 512, (byte) 0);
        begins(whole[0] + " " + (Long.parseLong(whole[1]) - 1), read(wal));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void findsTheLastWholeRecordWhateverTheOrderOfFields(int seed) throws IOException {
        var wal = new Wal(seed);
        var random = wal.random;
        long term = 1;
        long commit = 1L << random.nextInt(45);
        long index = commit;
        wal.state(term, commit);
        for (int i = random.nextInt(30); i >= 0; i--) {
            if (random.nextInt(5) == 0) { // a new leader overwrites the tail
                term += 1 + random.nextInt(200);
                index = commit;
            }
            wal.entry(term, ++index, new byte[random.nextInt(3) * random.nextInt(700)]);
            if (random.nextInt(3) == 0) {
                commit = index;
                wal.state(term, commit);
            }
        }
        int end = wal.out.position();
        var expected = term + " " + index + " " + term + " " + commit + " " + end + " " + wal.crc.getValue();
        var data = new byte[2000];
        random.nextBytes(data);
        wal.entry(term, index + 1, data).entry(term, index + 2, data);
        int lost = (end / 512 + random.nextInt(4)) * 512;
        Arrays.fill(wal.bytes(), Math.max(end, lost), lost + 512, (byte) 0);
        var torn = random.nextInt(4) == 0 ? Arrays.copyOf(wal.bytes(), Math.max(end, lost)) : wal.bytes();
        assertEquals(new Tool.Ran(0, expected + " 0.wal\n77\n"), read(torn));
    }

    @Test
    void aFileWithoutEntriesContinuesTheOneBefore() throws IOException {
        var first = new Wal(0).entry(2, 100, new byte[1]).state(2, 90);
        var second = new Wal(0).state(3, 99).snapshot(2, 95);
        assertEquals(
                new Tool.Ran(0, "2 100 3 99 " + second.out.position() + " " + second.crc.getValue() + " 1.wal\n77\n"),
                read(first.bytes(), second.bytes()));
    }

    @Test
    void aLeadersSnapshotCountsOnceItIsCommitted() throws IOException {
        var wal = new Wal(0).entry(2, 100, new byte[1]).state(2, 50).snapshot(3, 80);
        begins("2 100", read(wal.bytes()));
        begins("3 80", read(wal.state(3, 80).bytes()));
        begins("3 80", read(wal.snapshot(3, 9000).bytes()));
        begins("3 9000", read(wal.state(3, 9000).bytes()));
        begins("3 9001", read(wal.entry(3, 9001, new byte[1]).bytes()));
    }

    @Test
    void refusesWhatItDoesNotUnderstand() throws IOException {
        assertEquals(1, read().exit());
        assertEquals(1, read(new Wal(0).bytes()).exit());
        refuses("unknown format", read(new Wal(0).add(6, number(1, 1)).bytes()));
        refuses("unknown format", read(new Wal(0).add(2, number(2, 1)).bytes()));
        refuses("entries are missing", read(new Wal(0).state(2, 5).bytes()));
        refuses("0.wal, byte 0: the file has no record", read(new byte[512]));
        Files.createDirectory(member.resolve("wal/1.wal"));
        refuses("1.wal, byte 0: the file cannot be read", read());
    }

    private Tool.Ran read(byte[]... files) throws IOException {
        var folder = Files.createDirectories(member.resolve("wal"));
        for (int i = 0; i < files.length; i++) {
            Files.write(folder.resolve(i + ".wal"), files[i]);
        }
        return Tool.of("sh").run("-c", Templates.text("etcd-log"), "etcd-log", member.toString());
    }

    private static void begins(String numbers, Tool.Ran ran) {
        assertTrue(ran.exit() == 0 && ran.output().startsWith(numbers + " "), numbers + " expected: " + ran);
    }

    private static void refuses(String words, Tool.Ran ran) {
        assertTrue(ran.exit() == 3 && ran.output().contains(words), ran::toString);
    }

    private static Protobuf number(int field, long value) {
        return Protobuf.EMPTY.with(field, value);
    }

    /** Writes a file of cluster 77, with the fields of each message in a random order. */
    private static final class Wal {
        private final byte[] file = new byte[1 << 16];
        final ByteBuffer out = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN);
        final CRC32C crc = new CRC32C();
        final Random random;

        Wal(int seed) {
            random = new Random(seed);
            add(1, number(1, -1), number(2, 77));
        }

        Wal entry(long term, long index, byte[] data) {
            var typeOrUnknown = number(random.nextBoolean() ? 1 : 20, 0);
            return add(2, typeOrUnknown, number(2, term), number(3, index), Protobuf.EMPTY.with(4, data));
        }

        Wal state(long term, long commit) {
            return add(3, number(1, term), random.nextBoolean() ? number(2, -1) : Protobuf.EMPTY, number(3, commit));
        }

        Wal snapshot(long term, long index) {
            return add(5, number(1, index), number(2, term), Protobuf.EMPTY.with(3, number(1, 1)));
        }

        Wal add(int type, Protobuf... fields) {
            var data = shuffled(fields);
            crc.update(data);
            var frame = shuffled(number(1, type), number(2, crc.getValue()), Protobuf.EMPTY.with(3, data));
            int padding = -frame.length & 7;
            out.putLong(frame.length | (padding == 0 ? 0 : (128L + padding) << 56));
            out.put(frame).put(new byte[padding]);
            return this;
        }

        byte[] bytes() {
            return file;
        }

        private byte[] shuffled(Protobuf... fields) {
            var order = new ArrayList<>(List.of(fields));
            Collections.shuffle(order, random);
            var message = ByteBuffer.allocate(4096);
            order.forEach(field -> message.put(field.bytes()));
            return Arrays.copyOf(message.array(), message.position());
        }
    }
}
