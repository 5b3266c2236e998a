package io.kha.internal.recipe.etcdmember;

import io.kha.Cluster;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.render.EtcdArguments;
import io.kha.internal.render.Templates;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Asks an etcd whether it starts with the definition's flags. Nothing that runs is touched.
 *
 * @param place the runtime or {@code host}, the image, and for kubeadm's image the version and the repository
 * @param program how etcd is started there
 */
public record EtcdQuestion(Cluster cluster, List<String> place, List<String> program) {
    private static final List<String> COMMAND = List.of("sh", "-c", Templates.text("etcd-ask"), "etcd-ask");

    /** Flags with which etcd would write to a member's log file, or keep its complaint to itself. */
    private static final Pattern UNASKED =
            Pattern.compile("--(log-outputs=.*|enable-log-rotation=.*|log-level=(error|d?panic|fatal))");

    private static final Pattern COMPLAINT = Pattern.compile(
            "(?m)^((?:flag provided but|invalid (?:boolean )?value ).*)"
                    + "|error verifying flags, (.*)\\. See |failed to verify flags.*?\"error\": ?\"((?:[^\"\\\\]++|\\\\.)*+)");

    private static final String REMEDY = "correct etcd's extraArgs. `etcd --help` of that version lists its flags";

    /** For a program that the host starts by these words. */
    public static EtcdQuestion ofProgram(Cluster cluster, List<String> program) {
        return new EtcdQuestion(cluster, List.of("host", "", "", ""), program);
    }

    /** For the member that runs in a master's static pod. */
    public static EtcdQuestion ofStaticPod(Cluster cluster) {
        return ofProgram(cluster, Lists.with(StackedEtcd.TOOLS, "etcd"));
    }

    /** For the image that the host's member is to run. */
    public static EtcdQuestion ofImage(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var place = cluster.etcd().isStacked()
                ? List.of(
                        cluster.runtime().toString(),
                        "",
                        "v" + cluster.kubernetes(),
                        cluster.images().repository().orElse(""))
                : List.of("docker", new EtcdContainer(cluster, seen.host(), fleet.inventory()).image(seen), "", "");
        return new EtcdQuestion(cluster, place, List.of("etcd"));
    }

    public Read.Command read() {
        var flags = EtcdArguments.further(cluster).entrySet().stream()
                .map(flag -> "--" + flag)
                .filter(UNASKED.asMatchPredicate().negate())
                .toList();
        return new Read.Command(Lists.concat(COMMAND, place, program, flags), Duration.ofMinutes(1), true);
    }

    /** Whether the image has to be pulled before it can answer. */
    public boolean lacksImage(Seen seen) {
        return seen.get(read()).exit() == CommandAnswer.NO_PROGRAM;
    }

    public Op pull() {
        return HostScript.of("pull-etcd")
                .with(place)
                .attached(Duration.ofMinutes(30), Map.of(read(), Op.Unsettled.UNSETTLED));
    }

    /** Refuses flags of which this etcd complains. */
    public Optional<Decision> refusal(Seen seen) {
        if (EtcdArguments.further(cluster).isEmpty()) {
            return Optional.empty();
        }
        var answer = CommandOutput.inTime(seen, read());
        return complaint(answer.out())
                .map(complaint -> Decision.refused(
                        "etcd", "etcd does not start with the definition's flags: " + complaint, REMEDY));
    }

    static Optional<String> complaint(String said) {
        return COMPLAINT
                .matcher(said)
                .results()
                .findFirst()
                .map(found -> found.group(1) != null
                        ? found.group(1)
                        : found.group(2) != null
                                ? found.group(2)
                                : found.group(3).replace("\\\"", "\""));
    }
}
