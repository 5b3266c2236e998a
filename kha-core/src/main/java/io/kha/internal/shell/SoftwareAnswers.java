package io.kha.internal.shell;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.transport.CommandAnswer;
import io.kha.transport.ContainerState;
import io.kha.transport.Engine;
import io.kha.transport.ImageList;
import io.kha.transport.PackageState;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Reads the output of dpkg-query(1), docker(1) and ctr(8). */
final class SoftwareAnswers {
    private final Transcript transcript;
    private final Map<String, PackageState> packages = new HashMap<>();
    private final Map<String, ContainerState> containers = new HashMap<>();

    SoftwareAnswers(Transcript transcript) {
        this.transcript = transcript;
        for (String line : transcript.lines("packages")) {
            String[] f = line.strip().split(" +");
            if (f.length == 3 && f[1].length() >= 2 && "iWt".indexOf(f[1].charAt(1)) >= 0) {
                packages.put(f[0], new PackageState(f[2], f[1].charAt(0) == 'h'));
            }
        }
        // Their installation was cut off, so their files may be empty.
        transcript
                .lines("installing")
                .forEach(names -> List.of(names.split(" ", -1)).forEach(packages::remove));
        transcript.lines("containers").forEach(this::addContainer);
    }

    /** The state of a package; null if it is unknown. */
    @Nullable
    PackageState pack(String name) {
        int exit = transcript.exit("packages");
        long missing = transcript.lines("packages").stream() // rpm's exit status is their number
                .filter(line -> line.startsWith("no package provides "))
                .count();
        boolean broken = transcript.complaints("packages").stream().anyMatch(c -> c.startsWith("error: "));
        if (broken || exit != 0 && exit != 1 && exit != CommandAnswer.NO_PROGRAM && exit != missing) {
            return null;
        }
        int arch = name.indexOf(':');
        return packages.getOrDefault(arch < 0 ? name : name.substring(0, arch), PackageState.ABSENT);
    }

    /** The images of an engine, without names if it is not installed; null if they are unknown. */
    @Nullable
    ImageList images(Engine engine) {
        String tag = "images-" + engine.name().toLowerCase(Locale.ROOT);
        int exit = transcript.exit(tag);
        if (exit != 0) {
            return exit == CommandAnswer.NO_PROGRAM ? new ImageList(false, Set.of()) : null;
        }
        return new ImageList(
                true,
                transcript.lines(tag).stream()
                        .filter(n -> !n.contains("<none>"))
                        .collect(Collectors.toSet()));
    }

    /** The state of a container; null if it is unknown. */
    @Nullable
    ContainerState container(String name) {
        ContainerState state = containers.get(name);
        if (state != null) {
            return state;
        }
        int exit = transcript.exit("containers");
        List<String> complaints = transcript.complaints("containers");
        boolean none = complaints.stream()
                .anyMatch(c -> c.toLowerCase(Locale.ROOT).contains("no such")
                        && c.matches(".*[ \"]" + Pattern.quote(name) + "\"?"));
        return exit == CommandAnswer.NO_PROGRAM || exit == 1 && none ? ContainerState.ABSENT : null;
    }

    /** One line of docker inspect: name, whether it runs, labels, program, arguments, variables. */
    private void addContainer(String line) {
        try (var values = JsonTrees.JSON.readerFor(JsonNode.class).<JsonNode>readValues(line)) {
            List<JsonNode> v = values.readAll();
            if (v.size() == 6) {
                var labels = new HashMap<String, String>();
                v.get(2).properties().forEach(l -> labels.put(l.getKey(), asText(l.getValue())));
                String name = asText(v.get(0));
                var command = Lists.concat(List.of(asText(v.get(3))), JsonTrees.texts(v.get(4)));
                containers.put(
                        name.startsWith("/") ? name.substring(1) : name,
                        new ContainerState(
                                true, v.get(1).asBoolean(false), labels, command, JsonTrees.texts(v.get(5))));
            }
        } catch (JacksonException _) {
            return; // not a line of ours: the container stays unknown
        }
    }
}
