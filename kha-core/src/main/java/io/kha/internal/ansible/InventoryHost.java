package io.kha.internal.ansible;

import io.kha.Host;
import io.kha.internal.util.Ip;
import io.kha.internal.util.YesNo;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * What kha takes of a host's variables.
 *
 * @param loginAddress where Ansible connects, if that is not the node's address
 * @param unreadable the variables that kha takes, but whose values it cannot read
 */
public record InventoryHost(
        Host host,
        Optional<String> loginAddress,
        Optional<String> user,
        Optional<String> keyFile,
        boolean becomesRoot,
        Map<String, String> labels,
        List<String> taints,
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

    static InventoryHost of(String name, Map<String, Node> variables) {
        var values = new Values(variables, new ArrayList<>());
        // Where both of Ansible's names for a setting are given, its ssh plugin takes the longer one.
        var login = values.text("\\S+", "ansible_ssh_host", "ansible_host").orElse(name);
        var address = values.text("\\S+", "ip").orElse(login);
        var lower = name.toLowerCase(Locale.ROOT);
        var host = Ip.address(name).isEmpty() && lower.matches("[a-z0-9][a-z0-9.-]{0,62}")
                ? Host.of(lower, address)
                : Host.of(address);
        return new InventoryHost(
                host.port(values.text("\\d{1,5}", "ansible_ssh_port", "ansible_port")
                        .map(Integer::valueOf)
                        .orElse(22)),
                Optional.of(login).filter(other -> !other.equalsIgnoreCase(address)),
                values.text("\\S+", "ansible_ssh_user", "ansible_user"),
                values.text(".+", "ansible_ssh_private_key_file", "ansible_private_key_file"),
                values.text("\\w+", "ansible_become").filter(YesNo::isYes).isPresent(),
                values.labels(),
                values.taints(),
                List.copyOf(values.unreadable));
    }

    private record Values(Map<String, Node> variables, List<String> unreadable) {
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
                Nodes.fields(node).forEach((key, value) -> text(".*", "node_labels", value)
                        .ifPresent(text -> labels.put(key, text)));
            });
            return labels;
        }

        List<String> taints() {
            return given("node_taints").stream()
                    .flatMap(node -> node instanceof SequenceNode list ? list.getValue().stream() : Stream.of(node))
                    .flatMap(node -> text("\\S+:\\w+", "node_taints", node).stream())
                    .toList();
        }
    }
}
