package io.kha.internal.util;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** A message of Protocol Buffers whose fields are numbers, bytes or messages. Immutable. */
public final class Protobuf {
    public static final Protobuf EMPTY = new Protobuf(List.of());

    /** @param delimited whether the value is the bytes, not the number */
    private record Field(int id, boolean delimited, long number, ByteBuffer bytes) {}

    private final List<Field> fields;

    private Protobuf(List<Field> fields) {
        this.fields = fields;
    }

    /**
     * Reads a message.
     *
     * @throws IllegalArgumentException if the bytes are no such message
     */
    public static Protobuf of(byte[] bytes) {
        var fields = new ArrayList<Field>();
        var in = ByteBuffer.wrap(bytes.clone());
        try {
            while (in.hasRemaining()) {
                long tag = varint(in);
                long number = varint(in);
                boolean delimited = (tag & 7) == 2;
                if (delimited ? number < 0 || number > in.remaining() : (tag & 7) != 0) {
                    throw new IllegalArgumentException("a field is too long, or of an unknown type");
                }
                var value = new byte[delimited ? (int) number : 0];
                in.get(value);
                fields.add(new Field((int) (tag >>> 3), delimited, number, ByteBuffer.wrap(value)));
            }
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("the message is cut off", e);
        }
        return new Protobuf(fields);
    }

    /**
     * Reads the first message of a gRPC stream.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static Protobuf ofGrpc(byte[] stream) {
        var in = ByteBuffer.wrap(stream);
        int length = stream.length < 5 || in.get() != 0 ? -1 : in.getInt();
        if (length < 0 || length > in.remaining()) {
            throw new IllegalArgumentException("the protobuf message is truncated or compressed");
        }
        var message = new byte[length];
        in.get(message);
        return of(message);
    }

    public Protobuf with(int id, long number) {
        return new Protobuf(Lists.with(fields, new Field(id, false, number, ByteBuffer.allocate(0))));
    }

    public Protobuf with(int id, byte[] bytes) {
        return new Protobuf(Lists.with(fields, new Field(id, true, bytes.length, ByteBuffer.wrap(bytes.clone()))));
    }

    public Protobuf with(int id, Protobuf message) {
        return with(id, message.bytes());
    }

    /** A field that is left out is 0. */
    public long number(int id) {
        return fields.stream()
                .filter(field -> field.id() == id && !field.delimited())
                .mapToLong(Field::number)
                .findFirst()
                .orElse(0);
    }

    /** One value of a repeated field, the first at index 0. A field that is left out is empty. */
    public byte[] bytes(int id, int index) {
        return fields.stream()
                .filter(field -> field.id() == id && field.delimited())
                .skip(index)
                .findFirst()
                .map(field -> field.bytes().array().clone())
                .orElse(new byte[0]);
    }

    /** The same as a message. */
    public Protobuf message(int id, int index) {
        return of(bytes(id, index));
    }

    public byte[] bytes() {
        var out = new ByteArrayOutputStream();
        for (var field : fields) {
            varint((long) field.id() << 3 | (field.delimited() ? 2 : 0), out);
            varint(field.number(), out);
            out.writeBytes(field.bytes().array());
        }
        return out.toByteArray();
    }

    /** The message as gRPC sends it. */
    public byte[] grpc() {
        var message = bytes();
        return ByteBuffer.allocate(5 + message.length)
                .put((byte) 0)
                .putInt(message.length)
                .put(message)
                .array();
    }

    private static long varint(ByteBuffer in) {
        long number = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = in.get();
            number |= (long) (next & 127) << shift;
            if (next >= 0) {
                return number;
            }
        }
        throw new IllegalArgumentException("a number is too long");
    }

    private static void varint(long number, ByteArrayOutputStream out) {
        long rest = number;
        for (; rest >>> 7 != 0; rest >>>= 7) {
            out.write((int) (rest & 127) | 128);
        }
        out.write((int) rest);
    }
}
