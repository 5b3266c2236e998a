package io.kha.internal.util;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ProtobufTest {
    @Test
    void theExamplesOfTheEncodingsGuide() {
        var message = Protobuf.EMPTY.with(3, Protobuf.EMPTY.with(1, 150));
        assertEquals("1a03089601", HexFormat.of().formatHex(message.bytes()));
    }

    @Test
    void whatIsWrittenIsReadAndWhatIsCutOffIsRefused() {
        var random = new Random(43);
        for (int i = 0; i < 500; i++) {
            long number = random.nextLong() >>> random.nextInt(64);
            var bytes = new byte[random.nextInt(300)];
            random.nextBytes(bytes);
            int id = 2 + random.nextInt(100);
            var stream = Protobuf.EMPTY
                    .with(id, new byte[1])
                    .with(1, number)
                    .with(id, bytes)
                    .grpc();
            var read = Protobuf.ofGrpc(Arrays.copyOf(stream, stream.length + 3));
            assertEquals(number, read.number(1));
            assertArrayEquals(bytes, read.bytes(id, 1));
            var cut = Arrays.copyOf(stream, random.nextInt(stream.length));
            assertThrows(IllegalArgumentException.class, () -> Protobuf.ofGrpc(cut));
            var message = read.bytes();
            assertThrows(IllegalArgumentException.class, () -> Protobuf.of(Arrays.copyOf(message, message.length - 1)));
        }
    }
}
