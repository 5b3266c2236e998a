package io.kha.internal.util;

import io.kha.ErrorCode;
import io.kha.KhaException;
import java.lang.module.ModuleDescriptor;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * Checks the versions of the libraries that kha uses. A program's build may choose other versions than kha needs, or mix two versions. The
 * check runs when a {@code Kha} is created, so that an apply does not fail half-way.
 */
public final class Libraries {
    private static final Pattern CLASS = Pattern.compile("\\b(?:\\w+[./])+[A-Z][\\w$]*");
    private static final String EXTENSION = "org.bouncycastle.asn1.x509.Extension";

    private static final String BUILDER = "org.bouncycastle.cert.X509v3CertificateBuilder";
    private static final Pattern BOUNCY_JAR =
            Pattern.compile("bc(?:prov|pkix|util)-[\\w-]+-(\\d+\\.\\d+)[\\d.]*\\.jar");

    private static final List<Library> ALL = List.of(
            new Library("com.fasterxml.jackson.annotation.JsonProperty", "jackson-annotations 2.21 or later"),
            new Library(
                    "tools.jackson.core.JsonParser",
                    "jackson-core 3.1 or later, in one version with the rest of Jackson"),
            new Library("tools.jackson.databind.ObjectMapper", "jackson-databind 3.1 or later"),
            new Library(
                    "tools.jackson.dataformat.yaml.YAMLFactory",
                    "jackson-dataformat-yaml 3.1 or later, in one version with the rest of Jackson"),
            new Library("com.google.gson.Gson", "gson 2.10 or later"),
            new Library("org.apache.hc.client5.http.HttpRoute", "httpclient5 5.4 or later"),
            new Library("org.apache.hc.core5.http.HttpHost", "httpcore5 in the version that httpclient5 names"),
            new Library(EXTENSION, "bcprov-jdk18on as new as bcpkix-jdk18on"),
            new Library("org.slf4j.Logger", "slf4j-api 2.0 or later"),
            new Library("org.yaml.snakeyaml.Yaml", "snakeyaml 2.0 or later"));

    private Libraries() {}

    /**
     * A library of which unsuitable versions are known.
     *
     * @param known a class that every version has
     * @param wanted the library's name and the versions that kha works with
     */
    private record Library(String known, String wanted) {
        boolean has(String name) {
            return name.startsWith(known.substring(0, known.lastIndexOf('.') + 1));
        }
    }

    /**
     * Uses the libraries that a plan needs. Bouncy Castle takes long to load, so it is only tried if its jars may not fit.
     *
     * @param certificates uses Bouncy Castle as an apply does
     */
    public static void check(Runnable certificates) {
        attempt(() -> {
            return new YAMLMapper().readTree(new JsonMapper().writeValueAsString(Map.of("a", List.of(1))));
        });
        // This also tells jars without a version in their names.
        boolean older = together(BUILDER, "org.bouncycastle.cert.DeltaCertificateTool")
                && !together(EXTENSION, "org.bouncycastle.asn1.x509.DeltaCertificateDescriptor");
        if (older || !mixedJars().isEmpty()) {
            try {
                certificates.run();
            } catch (LinkageError | RuntimeException e) {
                throw mismatch(e, older ? EXTENSION : "");
            }
        }
    }

    /**
     * kha-k8s is on the class path also where kha-core is a named module, and a module's descriptor cannot export to the class path alone.
     */
    public static void exportToClassPath() {
        var core = Libraries.class.getModule();
        var shared = Stream.ofNullable(core.getDescriptor()) // none on the class path
                .flatMap(descriptor -> descriptor.exports().stream())
                .filter(exported -> exported.targets().contains("io.kha.k8s"))
                .map(ModuleDescriptor.Exports::source)
                .toList();
        for (var name : shared) {
            Stream.of(core.getClassLoader(), Thread.currentThread().getContextClassLoader())
                    .filter(Objects::nonNull)
                    .forEach(loader -> core.addExports(name, loader.getUnnamedModule()));
        }
    }

    /** What this gives; an error of a library of another version is told in words. */
    static <T> T attempt(Supplier<T> work) {
        try {
            return work.get();
        } catch (LinkageError e) {
            throw mismatch(e);
        }
    }

    /** Names the library that lacks something, where it is, and which version is wanted. */
    public static KhaException mismatch(LinkageError e) {
        return mismatch(e, String.valueOf(e.getMessage()));
    }

    private static KhaException mismatch(Throwable e, String classes) {
        var text = new StringBuilder("a library has a version that kha does not work with: ").append(e);
        CLASS.matcher(classes)
                .results()
                .map(found -> found.group().replace('/', '.'))
                .flatMap(name -> ALL.stream().filter(library -> library.has(name)))
                .distinct()
                .forEach(library -> text.append("; kha needs ")
                        .append(library.wanted())
                        .append(", found ")
                        .append(place(library.known())));
        var mixed = mixedJars();
        if (!mixed.isEmpty()) {
            text.append("; kha needs the jars of Bouncy Castle to fit together, as kha-bom has them, found ")
                    .append(mixed);
        }
        return ErrorCode.MISSING_DEPENDENCY.exception(
                text + "; set the version in the program's build (mvn dependency:tree shows where it comes from)", e);
    }

    /** The jars of Bouncy Castle if their names have different versions; otherwise empty. */
    private static List<String> mixedJars() {
        var jars = Stream.of(EXTENSION, BUILDER, "org.bouncycastle.asn1.cms.ContentInfo")
                .flatMap(name -> BOUNCY_JAR.matcher(place(name)).results())
                .toList();
        boolean mixed = jars.stream().map(jar -> jar.group(1)).distinct().count() > 1;
        return mixed ? jars.stream().map(MatchResult::group).toList() : List.of();
    }

    /** Whether two classes come from one jar or folder. */
    private static boolean together(String one, String other) {
        return place(one).equals(place(other));
    }

    /** The jar or folder that a class is loaded from. */
    private static String place(String name) {
        var file = name.replace('.', '/') + ".class";
        var loader = Libraries.class.getClassLoader();
        var found = loader == null ? null : loader.getResource(file);
        return found == null
                ? "none"
                : found.toString()
                        .replaceFirst("!?/" + Pattern.quote(file) + "$", "")
                        .replaceFirst("^jar:", "");
    }
}
