package io.kha.internal.ansible;

import io.kha.Host;
import io.kha.internal.util.Ip;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;

/**
 * What kha takes of a host's variables.
 *
 * @param written its name in the inventory, which need not be the node's
 * @param loginAddress where Ansible connects, if that is not the node's address
 * @param kubespray its variables that are about the whole cluster
 * @param unreadable the variables that kha takes, but whose values it cannot read
 */
public record InventoryHost(
        String written,
        Host host,
        Optional<String> loginAddress,
        Optional<String> user,
        Optional<String> keyFile,
        Map<String, String> labels,
        List<String> taints,
        Map<String, String> kubespray,
        List<String> unreadable) {

    static final List<String> TAKEN = List.of(
            "ip",
            "ansible_host",
            "ansible_ssh_host",
            "ansible_port",
            "ansible_ssh_port",
            "ansible_user",
            "ansible_ssh_user",
            "ansible_private_key_file",
            "ansible_ssh_private_key_file",
            "ansible_become",
            "node_labels",
            "node_taints");

    /** From 1 to 65535. */
    private static final String PORT = "0*([1-9]\\d{0,3}|[1-5]\\d{4}|6[0-4]\\d{3}|65[0-4]\\d\\d|655[0-2]\\d|6553[0-5])";

    static InventoryHost of(String written, Map<String, Node> variables, Limits limits) {
        var values = new Values(variables, new ArrayList<>(), limits);
        // Where both of Ansible's names for a setting are given, its ssh plugin takes the longer one.
        var target = values.text("([^\\s:]+@)?[^\\s@]+", "ansible_ssh_host", "ansible_host")
                .orElse(written);
        // Ansible hands user@host to ssh as it is, and there a user from a variable wins.
        int at = target.lastIndexOf('@');
        var login = target.substring(at + 1);
        var name = written.substring(written.indexOf('@') + 1);
        var address = values.text("\\S+", "ip").orElse(login);
        var lower = name.toLowerCase(Locale.ROOT);
        var host = Ip.address(name).isEmpty() && lower.matches("[a-z0-9][a-z0-9.-]{0,62}")
                ? Host.of(lower, address)
                : Host.of(address);
        return new InventoryHost(
                written,
                host.port(values.text(PORT, "ansible_ssh_port", "ansible_port")
                        .map(Integer::valueOf)
                        .orElse(22)),
                Optional.of(login).filter(other -> !other.equalsIgnoreCase(address)),
                values.text("\\S+", "ansible_ssh_user", "ansible_user")
                        .or(() -> at < 0 ? Optional.empty() : Optional.of(target.substring(0, at))),
                values.text(".+", "ansible_ssh_private_key_file", "ansible_private_key_file"),
                values.labels(),
                values.taints(),
                values.kubespray(),
                List.copyOf(values.unreadable));
    }

    /** A value that a definition can do without, as the inventory has it. */
    record Value(String variable, String text) {}

    Stream<Value> values() {
        return Stream.of(
                        loginAddress.stream().map(it -> new Value("ansible_host", it)),
                        user.stream().map(it -> new Value("ansible_user", it)),
                        keyFile.stream().map(it -> new Value("ansible_ssh_private_key_file", it)),
                        labels.entrySet().stream().map(it -> new Value("node_labels", it.toString())),
                        taints.stream().map(it -> new Value("node_taints", it)))
                .flatMap(each -> each);
    }

    /** This host with only some of its {@link #values}. */
    InventoryHost keeping(Predicate<Value> kept) {
        var fewer = new TreeMap<>(labels);
        fewer.entrySet().removeIf(it -> !kept.test(new Value("node_labels", it.toString())));
        return new InventoryHost(
                written,
                host,
                loginAddress.filter(it -> kept.test(new Value("ansible_host", it))),
                user.filter(it -> kept.test(new Value("ansible_user", it))),
                keyFile.filter(it -> kept.test(new Value("ansible_ssh_private_key_file", it))),
                fewer,
                taints.stream()
                        .filter(it -> kept.test(new Value("node_taints", it)))
                        .distinct()
                        .toList(),
                kubespray,
                unreadable);
    }

    private record Values(Map<String, Node> variables, List<String> unreadable, Limits limits) {
        Optional<Node> given(String name) {
            return Optional.ofNullable(variables.get(name)).filter(node -> !Nodes.isEmpty(node));
        }

        Optional<String> text(String form, String... names) {
            return Stream.of(names)
                    .filter(name -> given(name).isPresent())
                    .findFirst()
                    .flatMap(name -> text(form, name, given(name).orElseThrow()));
        }

        private Optional<String> text(String form, String name, Node node) {
            var text = Nodes.text(node).filter(value -> value.matches(form));
            if (text.isEmpty()) {
                unreadable.add(name);
            }
            return text;
        }

        Map<String, String> labels() {
            var labels = new TreeMap<String, String>();
            given("node_labels").ifPresent(node -> {
                if (!(node instanceof MappingNode)) {
                    unreadable.add("node_labels");
                }
                Nodes.fields(node, limits)
                        .forEach((key, value) ->
                                text(".*", "node_labels", value).ifPresent(text -> labels.put(key, text)));
            });
            return labels;
        }

        Map<String, String> kubespray() {
            var found = new TreeMap<String, String>();
            for (var name : Kubespray.VARIABLES) {
                var value = name.equals(Kubespray.UPSTREAM)
                        ? addresses(name)
                        : text(name.equals(Kubespray.PREFIX) ? "\\d{1,3}" : "\\S+", name);
                value.ifPresent(text -> found.put(name, text));
            }
            return found;
        }

        /** Joins a list of addresses with commas. Empty unless all of them can be read. */
        private Optional<String> addresses(String name) {
            var all = given(name).stream()
                    .flatMap(node -> Nodes.items(node, limits).stream())
                    .flatMap(node -> text("[^\\s,]{1,60}", name, node).stream())
                    .toList();
            return all.isEmpty() || unreadable.contains(name) ? Optional.empty() : Optional.of(String.join(", ", all));
        }

        List<String> taints() {
            return given("node_taints").stream()
                    .flatMap(node -> Nodes.items(node, limits).stream())
                    .flatMap(node -> text("\\S+:\\w+", "node_taints", node).stream())
                    .toList();
        }
    }
}
