package io.kha;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.kha.internal.util.GivenText;
import io.kha.internal.util.JsonSize;
import io.kha.internal.util.RecordIntrospector;
import io.kha.internal.util.Shown;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.deser.std.StdConvertingDeserializer;
import tools.jackson.databind.exc.InvalidNullException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.LogicalType;
import tools.jackson.databind.util.StdConverter;

/**
 * The JSON of a result that a program has stored. Jackson binds it to records: unknown keys are ignored, and a key is required unless it is
 * an {@link OptionalKey} or of an optional type. Errors name the place and never quote a value, since the text could be anything.
 *
 * @param document what the JSON should be, such as {@code status}
 */
record StoredJson(String document, JsonNode tree) {
    private static final JsonMapper JSON = mapper();

    static StoredJson of(String document, Map<String, ?> map) {
        return new StoredJson(document, JSON.valueToTree(Objects.requireNonNull(map, "map")));
    }

    static StoredJson parse(String document, String json) {
        var text = GivenText.unmarked(Objects.requireNonNull(json, "json"));
        try {
            // The records need as much room again as their tree.
            if (!JsonSize.fits(JSON, text, Runtime.getRuntime().maxMemory() / 2)) {
                throw ErrorCode.INVALID_FILE.exception(
                        "the " + document + " cannot be read: its " + text.length()
                                + " characters need more memory than the JVM has",
                        "check that it is the right text, or give the JVM more heap with -Xmx");
            }
            return new StoredJson(document, JSON.readTree(text));
        } catch (JacksonException e) { // its message would quote the text
            var line =
                    e.getLocation() == null ? "" : " (line " + e.getLocation().getLineNr() + ")";
            throw new StoredJson(document, JSON.missingNode())
                    .wrong(
                            "",
                            (e instanceof UnexpectedEndOfInputException ? "is cut off" : "is not one JSON document")
                                    + line);
        }
    }

    <T> T as(Class<T> type) {
        if (!tree.isObject()) {
            throw wrong("", tree.isMissingNode() ? "is empty" : "is not an object");
        }
        try {
            return JSON.treeToValue(tree, type);
        } catch (JacksonException e) {
            var pointer = e.getPath().stream()
                    .map(it -> "/" + (it.getPropertyName() != null ? it.getPropertyName() : it.getIndex()))
                    .collect(Collectors.joining());
            // The path of an absent key ends at its object.
            boolean absent =
                    e instanceof InvalidNullException && tree.at(pointer).isObject();
            throw wrong(absent ? pointer + "/" + ((InvalidNullException) e).getPropertyName() : pointer, fault(e));
        }
    }

    KhaException wrong(String pointer, String fault) {
        return ErrorCode.INVALID_FILE.exception(
                "the " + document + " cannot be read: " + (pointer.isEmpty() ? "the text" : Shown.plain(pointer)) + " "
                        + fault,
                "pass the JSON of one " + document + ", as kha wrote it");
    }

    private static String fault(JacksonException e) {
        return switch (e) {
            case InvalidNullException _ -> "is missing";
            case InputCoercionException _ -> "is too large";
            case MismatchedInputException it when it.getTargetType() != null -> "is " + expected(it.getTargetType());
            default ->
                e.getCause() instanceof DateTimeParseException
                        ? "is not a time such as 2026-01-31T12:00:00Z"
                        : "is not valid";
        };
    }

    private static String expected(Class<?> type) {
        if (type == boolean.class || type == Boolean.class) {
            return "not true or false";
        } else if (type.isPrimitive() || type == OptionalInt.class || type == OptionalLong.class) {
            return "not a whole number";
        } else if (type.isEnum()) {
            return "none of " + List.of(type.getEnumConstants());
        } else if (type.isRecord() || Map.class.isAssignableFrom(type)) {
            return "not an object";
        }
        return Collection.class.isAssignableFrom(type) ? "not a list" : "not a string";
    }

    private static JsonMapper mapper() {
        var types = new SimpleModule()
                .addDeserializer(Instant.class, new StdConvertingDeserializer<>(new StdConverter<String, Instant>() {
                    @Override
                    public Instant convert(String text) {
                        return OffsetDateTime.parse(text).toInstant();
                    }
                }))
                .addDeserializer(
                        Diagnostic.class,
                        new StdConvertingDeserializer<>(new StdConverter<StoredDiagnostic, Diagnostic>() {
                            @Override
                            public Diagnostic convert(StoredDiagnostic stored) {
                                return stored.diagnostic();
                            }
                        }));
        var mapper = JsonMapper.builder()
                .annotationIntrospector(new RecordIntrospector())
                .addModule(types)
                .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
                .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                .enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
                .withCoercionConfig(
                        LogicalType.Textual,
                        it -> Stream.of(CoercionInputShape.values())
                                .forEach(shape -> it.setCoercion(shape, CoercionAction.Fail)))
                .changeDefaultNullHandling(_ -> JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL));
        for (var type : List.of(Optional.class, OptionalInt.class, OptionalLong.class)) {
            mapper.withConfigOverride(type, it -> it.setNullHandling(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY)));
        }
        return mapper.build();
    }
}
