package io.kha.project;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a package offers to programs, with a line for each type and member. */
final class ApiListing {
    private static final Set<String> OF_OBJECTS = Set.of("equals", "hashCode", "toString");

    private final SortedSet<String> lines = new TreeSet<>();

    private ApiListing() {}

    /** The listing of the packages that some types are in. */
    static SortedSet<String> of(Class<?>... samples) throws IOException {
        var listing = new ApiListing();
        for (var sample : samples) {
            for (var type : types(sample)) {
                if (visible(type)) {
                    listing.add(type);
                }
            }
        }
        return listing.lines;
    }

    private static Iterable<Class<?>> types(Class<?> sample) throws IOException {
        var folder = sample.getPackageName().replace('.', '/');
        var place = Path.of(uri(sample));
        if (Files.isDirectory(place)) {
            return types(sample, place.resolve(folder));
        }
        try (var jar = FileSystems.newFileSystem(place)) {
            return types(sample, jar.getPath(folder));
        }
    }

    private static URI uri(Class<?> sample) {
        try {
            return sample.getProtectionDomain().getCodeSource().getLocation().toURI();
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Iterable<Class<?>> types(Class<?> sample, Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(f -> f.getFileName().toString())
                    .filter(f -> f.endsWith(".class") && !f.equals("package-info.class"))
                    .map(f -> sample.getPackageName() + "." + f.substring(0, f.length() - ".class".length()))
                    .<Class<?>>map(name -> load(sample, name))
                    .toList();
        }
    }

    private static Class<?> load(Class<?> sample, String name) {
        try {
            return Class.forName(name, false, sample.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    private static boolean visible(Class<?> type) {
        return !type.isAnonymousClass()
                && !type.isLocalClass()
                && visible(type.getModifiers())
                && (type.getDeclaringClass() == null || visible(type.getDeclaringClass()));
    }

    private static boolean visible(int modifiers) {
        return (modifiers & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0;
    }

    private void add(Class<?> type) {
        var kind = type.isInterface() ? "interface" : Modifier.isFinal(type.getModifiers()) ? "final class" : "class";
        line(
                type,
                "is a " + (Modifier.isAbstract(type.getModifiers()) && !type.isInterface() ? "abstract " : "") + kind
                        + list("<", type.getTypeParameters(), ">"));
        supertypes(type, type);
        if (Modifier.isAbstract(type.getModifiers()) && !type.isSealed()) {
            line(
                    type,
                    "asks to implement only "
                            + names(Arrays.stream(type.getMethods())
                                    .filter(m -> Modifier.isAbstract(m.getModifiers()))
                                    .map(ApiListing::signature)));
        }
        members(type, type);
    }

    private void supertypes(Class<?> type, Class<?> of) {
        var all = Stream.concat(Stream.ofNullable(of.getGenericSuperclass()), Stream.of(of.getGenericInterfaces()));
        all.filter(s -> s != Object.class).forEach(s -> line(type, "is also " + s.getTypeName()));
    }

    /** Those that are its own, and those of superclasses that programs do not see. */
    private void members(Class<?> type, Class<?> of) {
        Stream.<Member>of(of.getDeclaredFields()).forEach(m -> member(type, m));
        Stream.<Member>of(of.getDeclaredMethods()).forEach(m -> member(type, m));
        if (type == of) {
            Stream.<Member>of(of.getDeclaredConstructors()).forEach(m -> member(type, m));
        }
        var parent = of.getSuperclass();
        if (parent != null && parent.getName().startsWith("io.kha.") && !visible(parent)) {
            members(type, parent);
        }
    }

    private void member(Class<?> type, Member member) {
        var extendable = !Modifier.isFinal(type.getModifiers());
        if (member.isSynthetic()
                || OF_OBJECTS.contains(member.getName())
                || !Modifier.isPublic(member.getModifiers()) && !(extendable && visible(member.getModifiers()))) {
            return;
        }
        var scope = Modifier.isPublic(member.getModifiers()) ? "" : "protected ";
        var owner = Modifier.isStatic(member.getModifiers()) ? "static " : "";
        if (member instanceof Field field) {
            line(type, scope + owner + "field " + field.getGenericType().getTypeName() + " " + field.getName());
        } else if (member instanceof Constructor<?> made) {
            line(type, scope + "new" + signature(made) + thrown(made));
        } else if (member instanceof Method method) {
            line(
                    type,
                    scope + owner + list("<", method.getTypeParameters(), "> ")
                            + method.getGenericReturnType().getTypeName() + " " + signature(method) + thrown(method));
        }
    }

    private static String signature(Executable executable) {
        var parameters = Arrays.stream(executable.getGenericParameterTypes())
                .map(Type::getTypeName)
                .collect(Collectors.joining(", ", "(", ")"));
        return (executable instanceof Method ? executable.getName() : "")
                + (executable.isVarArgs() ? parameters.replace("[])", "...)") : parameters);
    }

    private static String thrown(Executable executable) {
        return list(" throws ", executable.getGenericExceptionTypes(), "");
    }

    private static String list(String before, Type[] types, String after) {
        return types.length == 0
                ? ""
                : Arrays.stream(types).map(Type::getTypeName).collect(Collectors.joining(", ", before, after));
    }

    private static String names(Stream<String> names) {
        return names.sorted().distinct().collect(Collectors.joining(", "));
    }

    private void line(Class<?> type, String what) {
        lines.add(type.getName() + " " + what);
    }
}
