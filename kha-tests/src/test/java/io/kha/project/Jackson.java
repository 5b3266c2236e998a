package io.kha.project;

import java.util.List;

/** An ObjectMapper without configuration. Jackson 2 and 3 have the same methods, but no type in common. */
record Jackson(Object mapper) {
    static List<Jackson> both() throws ReflectiveOperationException {
        return List.of(of("com.fasterxml.jackson"), of("tools.jackson"));
    }

    static Jackson of(String root) throws ReflectiveOperationException {
        return new Jackson(
                Class.forName(root + ".databind.ObjectMapper").getConstructor().newInstance());
    }

    String write(Object value) throws ReflectiveOperationException {
        return (String)
                mapper.getClass().getMethod("writeValueAsString", Object.class).invoke(mapper, value);
    }

    Object read(String json, Class<?> type) throws ReflectiveOperationException {
        return mapper.getClass()
                .getMethod("readValue", String.class, Class.class)
                .invoke(mapper, json, type);
    }
}
