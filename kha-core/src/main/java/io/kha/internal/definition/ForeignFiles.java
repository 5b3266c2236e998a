package io.kha.internal.definition;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes a whole file of another tool that was given as a cluster definition. */
final class ForeignFiles {
    private static final String REWRITE =
            "copy its settings to the keys that are named below, in a file from `kha init`";
    private static final String CONVERT = "convert the inventory with `kha init --inventory PATH`";
    private static final String OUTPUT =
            "add an output \"kha\" with masters and workers, and give kha the result of `terraform output -json`";
    private static final Map<String, String> TOOLS = Map.of(
            "kubeadm.k8s.io", "kubeadm",
            "k0sctl.k0sproject.io", "k0sctl",
            "k0s.k0sproject.io", "k0s",
            "kubeone.k8c.io", "KubeOne",
            "kubeone.io", "KubeOne",
            "kubekey.kubesphere.io", "KubeKey");
    private static final Map<String, String> COMPONENTS =
            Map.of("KubeletConfiguration", "kubeadm.kubelet", "KubeProxyConfiguration", "kubeadm.kubeProxy");
    private static final Pattern INI =
            Pattern.compile("(?m)^\\[(all|kube[_-][\\w-]+|etcd|masters?|workers?|\\w+:(vars|children))]");
    private static final Pattern HCL =
            Pattern.compile("(?m)^((resource|variable|module|provider|output) \"|(terraform|locals) \\{)");

    private ForeignFiles() {}

    /** Reports a text that is not a YAML mapping, if its format is known. Returns whether it did. */
    static boolean explain(String text, ReadContext context) {
        var start = new Position(1, 1);
        return (INI.matcher(text).find() && report(start, "an Ansible inventory", CONVERT, context))
                || (HCL.matcher(text).find() && report(start, "a Terraform configuration", OUTPUT, context));
    }

    /** Reports a document of another tool, with kha's key for each of its settings. Returns whether it did. */
    static boolean explain(Value.Fields document, ReadContext context) {
        var keys = document.fields().keySet();
        var at = document.position();
        var kind = Overlay.text(document, "kind");
        if (keys.contains("masters") || keys.contains(Layers.EXTENDS)) {
            return false; // a definition with some foreign keys
        }
        if (keys.containsAll(List.of("format", "cluster", "steps"))) {
            var remedy = "give a saved plan as an argument, and only its definition with --file: `kha apply PLAN`";
            return report(at, "a saved plan", remedy, context);
        }
        if (COMPONENTS.containsKey(kind)) {
            return report(
                    at, "a " + kind, "put its fields under " + COMPONENTS.get(kind) + " in the definition", context);
        }
        if (keys.contains("terraform_version")) {
            return report(at, "a Terraform state or plan", OUTPUT, context);
        }
        if (document.fields().get("all") instanceof Value.Fields) {
            return report(at, "an Ansible inventory", CONVERT, context);
        }
        var tool = Optional.ofNullable(
                TOOLS.get(Overlay.text(document, "apiVersion").replaceFirst("/.*", "")));
        if (tool.isPresent()) {
            report(at, "a " + tool.get() + " configuration", REWRITE, context);
        } else if (!keys.contains("name")
                && keys.stream().filter(key -> key.startsWith("kube_")).count() > 1) {
            report(at, "a file of kubespray variables", CONVERT, context);
        } else {
            return false;
        }
        ForeignKeys.explainAll(document, context);
        return true;
    }

    private static boolean report(Position position, String what, String remedy, ReadContext context) {
        context.error(position, "", "this is " + what + ", not a kha cluster definition", remedy);
        return true;
    }
}
