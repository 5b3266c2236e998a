package io.kha.internal.document;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import io.kha.Bundle;
import io.kha.Cluster;
import io.kha.ClusterStatus;
import io.kha.Diagnostic;
import io.kha.DownloadReport;
import io.kha.DrillReport;
import io.kha.ErrorCode;
import io.kha.Event;
import io.kha.Host;
import io.kha.JsonDocument;
import io.kha.KhaException;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.RunFailedException;
import io.kha.Version;
import io.kha.internal.util.DocumentText;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.RecordIntrospector;
import io.kha.transport.TransportException;
import java.lang.reflect.AccessibleObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * Writes events, results and errors as JSON. The keys of a record are its components, and its methods with {@code @JsonProperty}. A key
 * that was released stays, with its meaning.
 */
public final class ResultJson {
    private static final TypeReference<LinkedHashMap<String, @Nullable Object>> MAP = new TypeReference<>() {};

    /** Leaves nothing for which a program's mapper needs a module, or which Jackson 2 and 3 write differently. */
    private static final JsonMapper JSON = JsonTrees.mapper(JsonTrees.factory())
            .annotationIntrospector(new RecordIntrospector())
            .addModule(new SimpleModule()
                    .addSerializer(Instant.class, ToStringSerializer.instance)
                    .addSerializer(Path.class, ToStringSerializer.instance)
                    .addSerializer(Duration.class, new Seconds()))
            .changeDefaultVisibility(it -> it.withIsGetterVisibility(Visibility.NONE))
            .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY) // the derived keys, after the components
            .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
            .build();

    private record Summary(
            String name,
            Version kubernetes,
            List<Host> masters,
            List<Host> workers,
            List<Host> etcdMembers,
            List<Diagnostic> warnings) {}

    private record Failure(
            String outcome, ErrorCode code, boolean retryable, String message, List<Diagnostic> diagnostics) {}

    private ResultJson() {}

    public static String text(JsonDocument value) {
        var keys = value.toMap();
        return switch (value) {
            case ClusterStatus _, DownloadReport _ -> DocumentText.json(keys) + "\n";
            case DrillReport _ -> DocumentText.json(keys);
            default -> JsonTrees.JSON.writeValueAsString(keys);
        };
    }

    public static Map<String, @Nullable Object> map(JsonDocument value) {
        return switch (value) {
            case Plan _, Bundle _ ->
                JsonTrees.JSON.readValue(value.toJson(), MAP); // formats of files, with their own writers
            case Cluster it ->
                keys(new Summary(
                        it.name(), it.kubernetes(), it.masters(), it.workers(), it.etcdMembers(), it.warnings()));
            case KhaException it -> error(it);
            case Event it -> event(it);
            case Outcome it -> outcome(it);
            default -> keys(value);
        };
    }

    private static Map<String, @Nullable Object> keys(Object value) {
        return JSON.convertValue(value, MAP);
    }

    /** A program's own event keeps a component that has the name of a common key. Its module may hide its components. */
    private static Map<String, @Nullable Object> event(Event event) {
        var json = new LinkedHashMap<String, @Nullable Object>();
        json.put("type", kind(event));
        json.put("host", event.host());
        json.put("step", event.step());
        json.put("text", event.toString());
        var type = event.getClass();
        if (type.isRecord() && type.getModule().isOpen(type.getPackageName(), JsonMapper.class.getModule())) {
            json.putAll(keys(event));
        }
        return json;
    }

    private static Map<String, @Nullable Object> outcome(Outcome outcome) {
        var json = new LinkedHashMap<String, @Nullable Object>();
        json.put("outcome", outcome instanceof Outcome.Postponed ? "cancelled" : kind(outcome));
        json.putAll(keys(outcome));
        return json;
    }

    private static Map<String, @Nullable Object> error(KhaException e) {
        var json = keys(new Failure(
                "error", e.code(), e.retryable(), String.valueOf(e.getMessage()).strip(), e.diagnostics()));
        if (e instanceof TransportException it) {
            json.put("host", it.host());
        } else if (e instanceof RunFailedException it) {
            it.outcome().ifPresent(result -> json.put("result", result.toMap()));
            it.report().ifPresent(result -> json.put("result", result.toMap()));
        }
        addProperties(e, json);
        return json;
    }

    /** A program's own subclass keeps the properties that Jackson finds in it. Their values are left to the program's mapper. */
    private static void addProperties(KhaException exception, Map<String, @Nullable Object> json) {
        var config = JsonTrees.JSON.serializationConfig();
        var type = config.constructType(exception.getClass());
        var introspector = config.classIntrospectorInstance();
        var bean = introspector.introspectForSerialization(type, introspector.introspectClassAnnotations(type));
        var ignored = config.getDefaultPropertyIgnorals(exception.getClass(), bean.getClassInfo());
        for (var property : bean.findProperties()) {
            var accessor = property.getAccessor();
            if (accessor != null
                    && !accessor.getDeclaringClass().isAssignableFrom(TransportException.class)
                    && !ignored.findIgnoredForSerialization().contains(property.getName())
                    && ((AccessibleObject) accessor.getMember()).trySetAccessible()) {
                json.put(property.getName(), accessor.getValue(exception));
            }
        }
    }

    private static String kind(Object value) {
        return value.getClass().getSimpleName().replaceAll("\\B(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
    }

    private static final class Seconds extends ValueSerializer<Duration> {
        @Override
        public void serialize(Duration time, JsonGenerator out, SerializationContext context) {
            out.writeNumber(time.toNanos() / 1e9);
        }
    }
}
