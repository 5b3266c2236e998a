package io.kha.internal.recipe.state;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.internal.adoption.StaticPod;
import io.kha.internal.checks.Judgement;
import io.kha.internal.recipe.base.EtcdFolder;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Engine;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A flag with which a host's etcd member starts, as a static pod, a unit or a container.
 *
 * @param source the path of the file that has it, or {@link #CONTAINER}
 * @param name as it is spelled there: with dashes, or as a variable
 * @param value empty for a flag without one
 */
public record MemberFlag(String source, String name, String value) {
    public static final String CONTAINER = "the container " + EtcdFolder.CONTAINER;

    private static final String MANIFEST = Apiservers.manifest(Judgement.ETCD).path();
    private static final Read.Container IN_DOCKER = new Read.Container(EtcdFolder.CONTAINER);
    private static final Read.Command UNIT = Read.command("systemctl", "cat", EtcdUnit.NAME);
    /** A drop-in's path and text, as {@code systemctl cat} prints them. */
    private static final Pattern DROP_IN =
            Pattern.compile("(?ms)^# (/\\S+\\.d/\\S+\\.conf)$(.*?)(?=^# /\\S+\\.d/\\S+\\.conf$|\\z)");

    private static final String VARIABLE = "ETCD_";
    // etcd also takes a flag with one dash, and systemd takes blanks around the equals sign.
    private static final Pattern SETTING =
            Pattern.compile("(?<![\\w-])((?:--?|ETCD_)\\w[\\w-]*)(?:\\h*=\\h*(?!-|ETCD_)[\"']?([^\\s\"']*))?");

    public static List<Read<?>> reads(Cluster cluster) {
        if (cluster.etcd().isStacked()) {
            return List.of(Read.text(MANIFEST));
        }
        var reads = new ArrayList<Read<?>>(List.of(EtcdFolder.read(cluster), UNIT));
        files(cluster).forEach(path -> reads.add(Read.text(path)));
        if (cluster.runtime().engine() == Engine.DOCKER) {
            reads.add(IN_DOCKER);
        }
        return List.copyOf(reads);
    }

    private static List<String> files(Cluster cluster) {
        return Lists.with(EtcdUnit.paths(cluster), EtcdUnit.ENVIRONMENT);
    }

    /** All flags of a host's member. Each source is read only when the stream gets to it, which saves round trips. */
    public static Stream<MemberFlag> all(Seen seen, Cluster cluster) {
        if (cluster.etcd().isStacked()) {
            return ofPod(StaticPod.of(seen, Judgement.ETCD));
        }
        var dropIns = Stream.of(UNIT)
                .flatMap(unit -> DROP_IN.matcher(seen.get(unit).out()).results())
                .flatMap(it -> in(it.group(1), it.group(2)));
        var files = files(cluster).stream().flatMap(path -> in(path, seen.text(path)));
        return Stream.concat(Stream.concat(files, ofContainer(seen, cluster)), dropIns);
    }

    /** Empty while Docker does not answer. Data without a unit may be that of a container which has yet to leave Docker. */
    private static Stream<MemberFlag> ofContainer(Seen seen, Cluster cluster) {
        return Stream.of(IN_DOCKER)
                .filter(_ -> cluster.runtime().engine() == Engine.DOCKER
                        || (seen.text(EtcdUnit.PATH).isEmpty()
                                && seen.get(EtcdFolder.read(cluster)).exists()))
                .flatMap(container -> Known.asked(() -> seen.get(container)).stream())
                .flatMap(it -> Lists.concat(it.command(), it.environment()).stream())
                .flatMap(word -> in(CONTAINER, word));
    }

    private static Stream<MemberFlag> ofPod(StaticPod pod) {
        return Stream.concat(
                pod.flags().entrySet().stream().map(it -> new MemberFlag(MANIFEST, "--" + it.getKey(), it.getValue())),
                Lists.stream(pod.container().path("env"))
                        .map(it -> new MemberFlag(MANIFEST, asText(it.path("name")), asText(it.path("value"))))
                        .filter(MemberFlag::isVariable));
    }

    private static Stream<MemberFlag> in(String source, String text) {
        return SETTING.matcher(text.replaceAll("(?m)^\\s*[#;].*", ""))
                .results()
                .map(it -> new MemberFlag(source, it.group(1), Objects.requireNonNullElse(it.group(2), "")));
    }

    public boolean isVariable() {
        return name.startsWith(VARIABLE);
    }

    /** The name without leading dashes or the prefix of variables. */
    String key() {
        return name.replaceFirst("^(-+|" + VARIABLE + ")", "");
    }

    /** A flag without a value is true, but etcd ignores an empty variable. */
    public Judgement judgement() {
        return Judgement.of(Judgement.ETCD, key(), value.isEmpty() && !isVariable() ? "true" : value);
    }

    public boolean isDangerous() {
        return judgement().is(Judgement.Kind.DANGEROUS);
    }
}
