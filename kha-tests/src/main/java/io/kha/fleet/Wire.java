package io.kha.fleet;

import io.kha.Secret;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.RecordComponent;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends kha's records over a socket on this machine. Only for simulated hosts: secrets travel in the clear. */
@SuppressWarnings("EnumOrdinal") // both ends have the same classes
final class Wire implements AutoCloseable {
    private enum Tag {
        NULL,
        TEXT,
        INT,
        LONG,
        BOOLEAN,
        DURATION,
        INSTANT,
        SECRET,
        LIST,
        SET,
        MAP,
        ENUM,
        RECORD
    }

    /** Looking up components costs more than sending them. */
    private static final ClassValue<RecordComponent[]> COMPONENTS = new ClassValue<>() {
        @Override
        protected RecordComponent[] computeValue(Class<?> type) {
            return type.getRecordComponents();
        }
    };

    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;

    Wire(Socket socket) throws IOException {
        this.socket = socket;
        socket.setTcpNoDelay(true);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
    }

    void send(Object message) {
        try {
            write(message);
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("the message cannot be sent", e);
        }
    }

    Object receive() {
        try {
            return Objects.requireNonNull(read());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the message cannot be read", e);
        }
    }

    private void write(@Nullable Object value) throws IOException, ReflectiveOperationException {
        switch (value) {
            case null -> out.write(Tag.NULL.ordinal());
            case Secret secret -> text(Tag.SECRET, Base64.getEncoder().encodeToString(secret.reveal()));
            case Collection<?> items -> {
                out.write((value instanceof Set ? Tag.SET : Tag.LIST).ordinal());
                out.writeInt(items.size());
                for (var item : items) {
                    write(item);
                }
            }
            case Map<?, ?> map -> {
                out.write(Tag.MAP.ordinal());
                out.writeInt(map.size());
                for (var entry : map.entrySet()) {
                    write(entry.getKey());
                    write(entry.getValue());
                }
            }
            case Enum<?> constant -> {
                text(Tag.ENUM, constant.getDeclaringClass().getName());
                out.write(constant.ordinal());
            }
            case Record _ -> {
                text(Tag.RECORD, value.getClass().getName());
                for (var component : COMPONENTS.get(value.getClass())) {
                    write(component.getAccessor().invoke(value));
                }
            }
            default -> text(scalar(value.getClass()), value.toString());
        }
    }

    private static Tag scalar(Class<?> type) {
        return switch (type.getSimpleName()) {
            case "String" -> Tag.TEXT;
            case "Integer" -> Tag.INT;
            case "Long" -> Tag.LONG;
            case "Boolean" -> Tag.BOOLEAN;
            case "Duration" -> Tag.DURATION;
            case "Instant" -> Tag.INSTANT;
            default -> throw new IllegalArgumentException("values of " + type + " cannot be sent to simulated hosts");
        };
    }

    private @Nullable Object read() throws IOException, ReflectiveOperationException {
        return switch (Tag.values()[in.readByte()]) {
            case NULL -> null;
            case TEXT -> text();
            case INT -> Integer.valueOf(text());
            case LONG -> Long.valueOf(text());
            case BOOLEAN -> Boolean.valueOf(text());
            case DURATION -> Duration.parse(text());
            case INSTANT -> Instant.parse(text());
            case SECRET -> Secret.of(Base64.getDecoder().decode(text()));
            case LIST -> items(in.readInt());
            case SET -> new LinkedHashSet<>(items(in.readInt()));
            case MAP -> {
                var map = new LinkedHashMap<Object, Object>();
                for (int left = in.readInt(); left > 0; left--) {
                    map.put(read(), read());
                }
                yield map;
            }
            case ENUM -> type().getEnumConstants()[in.readByte()];
            case RECORD -> {
                var type = type().asSubclass(Record.class);
                var types = Stream.of(COMPONENTS.get(type))
                        .map(RecordComponent::getType)
                        .toArray(Class<?>[]::new);
                yield type.getDeclaredConstructor(types)
                        .newInstance(items(types.length).toArray());
            }
        };
    }

    private List<Object> items(int count) throws IOException, ReflectiveOperationException {
        var items = new ArrayList<Object>();
        while (items.size() < count) {
            items.add(read());
        }
        return items;
    }

    private Class<?> type() throws IOException, ClassNotFoundException {
        var name = text();
        if (!name.startsWith("io.kha.")) {
            throw new ClassNotFoundException(name + " is not a type of kha");
        }
        return Class.forName(name);
    }

    private void text(Tag tag, String text) throws IOException {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        out.write(tag.ordinal());
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private String text() throws IOException {
        var bytes = new byte[in.readInt()];
        in.readFully(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
