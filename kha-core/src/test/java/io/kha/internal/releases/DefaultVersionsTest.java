package io.kha.internal.releases;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Version;
import io.kha.fixtures.Manual;
import io.kha.internal.render.Flannel;
import io.kha.internal.render.KubeRouter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the versions in examples and hints, and the manual's lists of default versions, which -Dkha.schema=write writes. */
class DefaultVersionsTest {
    private static final String PAGE = "guides/build/downloads.md";
    private static final Path PINNED = Path.of("src/main/resources/io/kha/internal/releases/pinned.sha256");
    private static final Path INIT = Path.of("../kha-cli/src/main/resources/io/kha/cli/cluster.yaml");
    private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+\\.\\d+");
    private static final Pattern EXAMPLE = Pattern.compile("kubernetes(?:: |\\(\")(1\\.\\d+\\.\\d+)");
    private static final Pattern HINT = Pattern.compile("(?<![\\d.])1\\.\\d\\d\\.\\d+");

    /** Pages and examples. {@code Simulated} keeps its version, because tests compare it with the plans of earlier releases. */
    private static final Pattern SHOWN = Pattern.compile("(?!.*\\b(target|test|Simulated)\\b).*\\.(md|yaml|java|jsh)");

    /** The first minor version of Kubernetes with downloads. */
    private static final int OLDEST = 24;

    @Test
    void downloads_areThoseOfArtifact() throws IOException {
        var addresses = Files.readAllLines(PINNED).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                .toList();
        var alike = new LinkedHashMap<List<String>, List<String>>();
        for (var artifact : Artifact.values()) {
            var site = artifact.address("1.0.0", Architecture.AMD64).replaceFirst("/.*", "");
            alike.computeIfAbsent(List.of(chosen(artifact), site, pinned(artifact, addresses)), _ -> new ArrayList<>())
                    .add(artifact.toString());
        }
        var text = new StringBuilder(Manual.table("component", "default version", "site", "built-in digests"));
        alike.forEach((it, names) -> text.append(Manual.row(Manual.code(names), it.get(0), it.get(1), it.get(2))));
        Manual.check(getClass(), PAGE, "downloads", text.toString());
    }

    @Test
    void images_areThoseOfThePodNetwork() throws IOException {
        Manual.check(
                getClass(),
                PAGE,
                "images",
                "- flannel: " + Manual.code(List.of(Flannel.IMAGE, Flannel.PLUGIN_IMAGE))
                        + "\n- [NetworkPolicies](networks.md#networkpolicies): `" + KubeRouter.IMAGE + "`");
    }

    /** Examples of old layouts, from before {@link #OLDEST}, keep their versions. */
    @Test
    void examples_nameTheVersionOfInit_orTheOneThatTheTutorialUpgrades() throws IOException {
        var init = named(INIT);
        var tutorial = named(Path.of("../docs/tutorial.md"));
        var allowed = List.of(init.getFirst(), tutorial.getFirst());
        var others = new ArrayList<String>();
        for (var root : List.of("../README.md", "../docs", "../kha-examples")) {
            try (var files = Files.walk(Path.of(root))) {
                for (var file : files.toList()) {
                    if (SHOWN.matcher(file.toString()).matches()) {
                        named(file).stream()
                                .filter(it -> it.minor() >= OLDEST && !allowed.contains(it))
                                .forEach(it -> others.add(file + ": " + it));
                    }
                }
            }
        }
        assertEquals(List.of(), others, "examples should name one of " + allowed);
    }

    /** Error hints and descriptions of keys. Javadoc may name other versions. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "java/io/kha/Version.java",
                "java/io/kha/internal/checks/ProgramCheck.java",
                "java/io/kha/internal/definition/Settings.java",
                "java/io/kha/internal/definition/YamlReader.java",
                "java/io/kha/internal/remedy/Remedy.java",
                "resources/io/kha/internal/definition/foreign-keys.txt"
            })
    void hints_nameTheVersionOfInit(String file) throws IOException {
        var code = Files.readString(Path.of("src/main", file)).replaceAll("(?s)/\\*\\*.*?\\*/", "");
        var versions = HINT.matcher(code).results().map(it -> Version.parse(it.group()));
        assertEquals(named(INIT), versions.distinct().toList(), file);
    }

    private static List<Version> named(Path file) throws IOException {
        return EXAMPLE.matcher(Files.readString(file))
                .results()
                .map(it -> Version.parse(it.group(1)))
                .toList();
    }

    private static String chosen(Artifact artifact) {
        if (artifact.isKubernetes() || artifact.isChart()) {
            return "the version in " + (artifact.isChart() ? "`network`" : "`kubernetes`");
        }
        if (artifact == Artifact.CRICTL) {
            return "the minor version of Kubernetes";
        }
        var text = new StringBuilder(chosen(artifact, Release.NEWEST));
        for (int minor = Release.NEWEST; minor > OLDEST; minor--) {
            if (!chosen(artifact, minor - 1).equals(chosen(artifact, minor))) {
                text.append(", or " + chosen(artifact, minor - 1) + " before Kubernetes 1." + minor);
            }
        }
        return text.toString();
    }

    private static String chosen(Artifact artifact, int minor) {
        return artifact.version(Version.parse("1." + minor + ".0"));
    }

    /** The versions that are pinned for both amd64 and arm64, with consecutive patch releases as a range. */
    private static String pinned(Artifact artifact, List<String> addresses) {
        var versions = addresses.stream()
                .flatMap(address -> VERSION.matcher(address).results().map(it -> it.group()))
                .distinct()
                .filter(it -> addresses.contains(artifact.address(it, Architecture.AMD64))
                        && addresses.contains(artifact.address(it, Architecture.ARM64)))
                .map(Version::parse)
                .sorted()
                .toList();
        var ranges = new ArrayList<String>();
        for (var first : versions) {
            if (first.patch() == 0 || !versions.contains(plus(first, -1))) {
                var last = first;
                while (versions.contains(plus(last, 1))) {
                    last = plus(last, 1);
                }
                ranges.add(last.equals(first) ? first.toString() : first + " to " + last);
            }
        }
        return ranges.isEmpty() ? "none" : String.join(", ", ranges);
    }

    private static Version plus(Version version, int patches) {
        return Version.parse(version.major() + "." + version.minor() + "." + (version.patch() + patches));
    }
}
