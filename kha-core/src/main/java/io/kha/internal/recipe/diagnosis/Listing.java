package io.kha.internal.recipe.diagnosis;

import io.kha.internal.render.ScriptText;
import io.kha.internal.util.Lists;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The files of a host that match some patterns, in which only {@code *} is special. */
public record Listing(List<String> patterns) {
    private static final String SCRIPT = ScriptText.of("diagnose");
    private static final Pattern LINE = Pattern.compile("(?m)^(\\d{1,18}) (\\d{1,18}) (/[^\\p{Cntrl}\\\\]*)$");

    /** A file, with the time of its last change in seconds. */
    record File(String path, long size, long changed) {}

    /** A call of a function of {@code diagnose.sh}. */
    static Read.Command call(List<String> words) {
        return new Read.Command(
                Lists.concat(List.of("bash", "-c", SCRIPT, "diagnose"), words), Duration.ofSeconds(30), true);
    }

    Read.Command read() {
        return call(Lists.concat(List.of("list"), patterns));
    }

    /** Whether a path is one of the listing's, as a shell decides it. */
    public Predicate<String> matcher() {
        var globs = "\\Q" + String.join("\\E|\\Q", patterns).replace("*", "\\E[^/]*\\Q") + "\\E";
        return Pattern.compile(globs).asMatchPredicate().and(path -> !path.contains("/."));
    }

    /** The files in a host's answer, the newest first. Nothing else is taken: the paths become names in an archive. */
    List<File> files(String answer) {
        var wanted = matcher();
        return LINE.matcher(answer)
                .results()
                .map(line -> new File(line.group(3), Long.parseLong(line.group(1)), Long.parseLong(line.group(2))))
                .filter(file -> wanted.test(file.path()))
                .distinct()
                .sorted(Comparator.comparingLong(File::changed).reversed())
                .toList();
    }
}
