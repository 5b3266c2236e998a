package io.kha.internal.util;

import com.fasterxml.jackson.annotation.JsonCreator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;

/**
 * Jackson's annotations as kha's own mappers see them. A program's mapper calls {@code toMap} and {@code fromMap} of a result. kha's
 * mappers implement these methods, so they skip them and bind the record's components.
 */
public final class RecordIntrospector extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1L;

    @Override
    public @Nullable Boolean hasAsValue(MapperConfig<?> config, Annotated member) {
        return member.getName().equals("toMap") ? null : super.hasAsValue(config, member);
    }

    @Override
    public JsonCreator.@Nullable Mode findCreatorAnnotation(MapperConfig<?> config, Annotated member) {
        return member.getName().equals("fromMap") ? null : super.findCreatorAnnotation(config, member);
    }

    /** Ignores {@code @JsonApplyView}, which jackson-annotations 2.21 lacks. Spring Boot 3.5 chooses that version, and kha uses no views. */
    @Override
    public @Nullable Class<?> findApplyView(MapperConfig<?> config, Annotated annotated) {
        return null;
    }
}
