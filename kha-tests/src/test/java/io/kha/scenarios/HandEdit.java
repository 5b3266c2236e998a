package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.kha.Loss;
import io.kha.Plan;
import io.kha.testing.SimulatedFleet;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;

/** What somebody changes in a node's file. The file has the mark for as long as the edit lasts. */
record HandEdit(String host, String path, String name, String mark, String pattern, String replacement) {
    static final String CONFIG = "/var/lib/kubelet/config.yaml";
    static final String FLAGS = "/var/lib/kubelet/kubeadm-flags.env";

    /** Each kind of edit, in each file that kubeadm writes. */
    static final List<HandEdit> ALL = List.of(
            flag("kube-apiserver", "event-ttl", "3h"),
            flag("kube-controller-manager", "terminated-pod-gc-threshold", "77"),
            flag("etcd", "heartbeat-interval", "150"),
            flag("etcd", "quota-backend-bytes", "3000000000"),
            new HandEdit("m2", manifest("kube-scheduler"), "--leader-elect", "elect=True", "elect=true", "elect=True"),
            volume("kube-scheduler", "/srv/plugins"),
            field("kube-apiserver", "the variable GOGC", "GOGC", "env: [{name: GOGC, value: '50'}]"),
            field("etcd", "resources.limits.memory", "3Gi", "resources: {limits: {memory: 3Gi}}"),
            new HandEdit("m2", CONFIG, "podPidsLimit", "4321", "\\z", "podPidsLimit: 4321\n"),
            new HandEdit("w1", CONFIG, "evictionHard", "321Mi", "\\z", "evictionHard: {memory.available: 321Mi}\n"),
            new HandEdit("w1", FLAGS, "--v", "--v=7", "=\"", "$0--v=7 "),
            new HandEdit("m2", FLAGS, "--node-labels", "rack=7", "=\"", "$0--node-labels=rack=7 "));

    static String manifest(String program) {
        return "/etc/kubernetes/manifests/" + program + ".yaml";
    }

    static HandEdit flag(String program, String name, String value) {
        var word = "--" + name + "=" + value;
        return new HandEdit(
                "m2", manifest(program), "--" + name, word, "( +- )" + program + "\n", "$0$1" + word + "\n");
    }

    /** Sets a flag of a component, or with the program {@code fields} a kubelet field, in place of any value that it has. */
    static HandEdit setting(String program, String name, String value) {
        var word = "--" + name + "=" + value;
        var quoted = Matcher.quoteReplacement(word);
        return switch (program) {
            case "fields" ->
                new HandEdit(
                        "m2", CONFIG, name, value, "(?m)^" + name + ":.*\n([ -].*\n)*|\\z", name + ": " + value + "\n");
            case "kubelet" ->
                new HandEdit("m2", FLAGS, "--" + name, word, "--" + name + "=[^ \"]*|(?=\"\n)", " " + quoted);
            default ->
                new HandEdit(
                        "m2",
                        manifest(program),
                        "--" + name,
                        word,
                        "( +- )(" + program + "\n)(?:((?: +- .*\n)*?) +- \"?--" + name + "=.*\n)?",
                        "$1$2$3$1\"" + quoted + "\"\n");
        };
    }

    /** The same edit on another host. */
    HandEdit on(String other) {
        return new HandEdit(other, path, name, mark, pattern, replacement);
    }

    static HandEdit field(String program, String name, String mark, String yaml) {
        return new HandEdit("m2", manifest(program), name, mark, "      command:\n", "      " + yaml + "\n$0");
    }

    static HandEdit volume(String program, String path) {
        return new HandEdit(
                "m2",
                manifest(program),
                "the volume " + path,
                path,
                "\\z",
                "      volumeMounts: [{name: mine, mountPath: " + path
                        + "}]\n  volumes: [{name: mine, hostPath: {path: " + path + "}}]\n");
    }

    void make(SimulatedFleet fleet) {
        var node = fleet.host(host);
        var file = node.file(path);
        var text = node.text(path).replaceFirst(pattern, replacement);
        assertNotEquals(node.text(path), text, this::toString);
        node.write(path, file.mode(), file.owner(), text.getBytes(StandardCharsets.UTF_8));
    }

    boolean lasts(SimulatedFleet fleet) {
        return fleet.host(host).text(path).contains(mark);
    }

    boolean isNamed(Plan plan) {
        return plan.destroys().stream()
                .anyMatch(loss -> loss.kind().equals(Loss.CHANGE_BY_HAND)
                        && loss.host().equals(host)
                        && loss.name().equals(path + " (" + name + ")"));
    }
}
