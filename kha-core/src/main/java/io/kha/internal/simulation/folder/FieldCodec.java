package io.kha.internal.simulation.folder;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.testing.Daemon;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * The simulation's state as JSON, field by field, so that a new field is kept without a change here. Caches and references to other parts
 * are {@code transient}. Only the declared types of fields say what is made: a document names no class.
 *
 * @param daemons the fleet's, which are written as their names
 */
record FieldCodec(Map<String, Daemon> daemons) {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Map<Class<?>, Function<String, Object>> SCALARS = Map.of(
            String.class, text -> text,
            boolean.class, Boolean::valueOf,
            int.class, Integer::valueOf,
            long.class, Long::valueOf,
            Long.class, Long::valueOf,
            BigInteger.class, BigInteger::new,
            Instant.class, Instant::parse,
            Duration.class, Duration::parse,
            byte[].class, text -> Base64.getDecoder().decode(text));

    JsonNode write(@Nullable Object value) {
        return switch (value) {
            case null -> NODES.nullNode();
            case JsonNode node -> node;
            case byte[] bytes -> NODES.binaryNode(bytes);
            case Daemon _ ->
                write(daemons.keySet().stream()
                        .filter(name -> value.equals(daemons.get(name)))
                        .findFirst()
                        .orElse(""));
            case Optional<?> optional -> write(optional.orElse(null));
            case Map<?, ?> map -> write(map.entrySet());
            case Map.Entry<?, ?> entry -> write(List.of(entry.getKey(), entry.getValue()));
            case Collection<?> all ->
                NODES.arrayNode().addAll(all.stream().map(this::write).toList());
            default -> isScalar(value) ? NODES.stringNode(value.toString()) : writeFields(value);
        };
    }

    private static boolean isScalar(Object value) {
        return value instanceof Enum
                || value instanceof Number
                || value instanceof Boolean
                || SCALARS.containsKey(value.getClass());
    }

    private JsonNode writeFields(Object value) {
        var object = NODES.objectNode();
        try {
            for (var field : fields(value.getClass())) {
                object.set(field.getName(), write(field.get(value)));
            }
        } catch (IllegalAccessException e) {
            throw new LinkageError("cannot read " + value.getClass(), e);
        }
        return object;
    }

    /** Gives an object the state that was written. What its final fields hold is filled in place. */
    Object fill(Object target, JsonNode node) throws ReflectiveOperationException {
        var fields = fields(target.getClass());
        if (node.size() != fields.size()) {
            throw new NoSuchFieldException("other fields in " + target.getClass());
        }
        for (var field : fields) {
            var written = node.required(field.getName());
            if (!Modifier.isFinal(field.getModifiers())) {
                field.set(target, read(written, field.getGenericType(), null));
            } else if (!target.getClass().isRecord()) {
                read(written, field.getGenericType(), field.get(target));
            }
        }
        return target;
    }

    @SuppressWarnings("unchecked")
    private @Nullable Object read(JsonNode node, Type type, @Nullable Object present)
            throws ReflectiveOperationException {
        var raw = (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
        var of = type instanceof ParameterizedType generic ? generic.getActualTypeArguments() : new Type[0];
        if (raw == Optional.class) {
            return Optional.ofNullable(read(node, of[0], null));
        } else if (node.isNull()) {
            return null;
        } else if (JsonNode.class.isAssignableFrom(raw)) {
            return raw.cast(node);
        } else if (SCALARS.containsKey(raw)) {
            return SCALARS.get(raw).apply(asText(node));
        } else if (raw.isEnum()) {
            return Stream.of(raw.getEnumConstants())
                    .filter(each -> write(each).equals(node))
                    .findFirst()
                    .orElseThrow();
        } else if (raw == Daemon.class) {
            return daemons.getOrDefault(asText(node), (_, _) -> Daemon.State.ACTIVE);
        } else if (raw == Map.Entry.class) {
            return Map.entry(made(node.required(0), of[0]), made(node.required(1), of[1]));
        } else if (Map.class.isAssignableFrom(raw)) {
            var map = present != null ? (Map<Object, Object>) present : new LinkedHashMap<>();
            map.clear();
            for (var pair : node) {
                map.put(made(pair.required(0), of[0]), made(pair.required(1), of[1]));
            }
            return map;
        } else if (Collection.class.isAssignableFrom(raw)) {
            Collection<Object> all = present != null
                    ? (Collection<Object>) present
                    : raw == Set.class ? new TreeSet<>() : new ArrayList<>();
            all.clear();
            for (var each : node) {
                all.add(made(each, of[0]));
            }
            return all;
        }
        return fill(present != null ? present : construct(raw, node), node);
    }

    Object made(JsonNode node, Type type) throws ReflectiveOperationException {
        return Objects.requireNonNull(read(node, type, null));
    }

    /** Each parameter of the longest constructor gets the field of its name, or else an empty value. */
    private Object construct(Class<?> type, JsonNode node) throws ReflectiveOperationException {
        var constructor = Stream.of(type.getDeclaredConstructors())
                .max(Comparator.comparingInt(each -> each.getParameterCount()))
                .orElseThrow();
        var values = new ArrayList<>();
        for (var parameter : constructor.getParameters()) {
            values.add(made(node.path(parameter.getName()), parameter.getParameterizedType()));
        }
        constructor.setAccessible(true);
        return constructor.newInstance(values.toArray());
    }

    private static List<Field> fields(Class<?> type) {
        var fields = Stream.of(type.getDeclaredFields())
                .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
                .toList();
        fields.forEach(field -> field.setAccessible(true));
        return fields;
    }
}
