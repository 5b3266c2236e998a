package io.kha;

import io.kha.internal.ansible.InventoryHost;
import io.kha.internal.ansible.InventoryRoles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The hosts of an inventory of Ansible or kubespray. Immutable.
 *
 * <p>Beside {@code import io.kha.step.*}, import this type by its name: {@link io.kha.step.Inventory} is another thing.
 *
 * <pre>{@code
 * var inventory = Inventory.read(Path.of("inventory/prod/hosts.yaml"));
 * var cluster = Cluster.of("prod", c -> inventory.addTo(c).kubernetes("1.36.2").network(..));
 * }</pre>
 */
public final class Inventory {
    private final InventoryRoles roles;
    private final Map<Host, InventoryHost> hosts = new LinkedHashMap<>();
    private final List<Problem> warnings;

    private Inventory(InventoryRoles roles, List<Problem> warnings) {
        this.roles = roles;
        this.warnings = List.copyOf(warnings);
        roles.groups().getOrDefault("all", List.of()).forEach(each -> hosts.put(each.host(), each));
    }

    /**
     * Reads a file in INI or YAML, and the folders {@code group_vars} and {@code host_vars} beside it.
     *
     * @throws InvalidClusterException if the files cannot be read or have errors; the exception lists all of them
     */
    public static Inventory read(Path file) {
        return read(file, Wording.JAVA);
    }

    /** The same, with the remedies of its problems in this wording. */
    public static Inventory read(Path file, Wording wording) {
        var problems = new ArrayList<Problem>();
        var roles = InventoryRoles.read(Objects.requireNonNull(file, "file"), problems, wording);
        InvalidClusterException.throwIfInvalid("the inventory", problems);
        return new Inventory(roles, problems);
    }

    /**
     * Sets a definition's masters, workers and pools, whether masters run pods, and etcd's members where they are not the masters. A later call
     * of {@link Cluster.Builder#etcd} replaces these members.
     */
    public Cluster.Builder addTo(Cluster.Builder cluster) {
        var masters = hosts(roles.masters());
        var etcd = hosts(roles.etcd());
        if (!etcd.isEmpty() && !Set.copyOf(etcd).equals(Set.copyOf(masters))) {
            cluster.etcd(cluster.draft().etcd().members(etcd));
        }
        return cluster.masters(masters)
                .workers(hosts(roles.workers()))
                .pools(roles.pools())
                .mastersRunPods(roles.mastersRunPods());
    }

    /** All hosts, in the inventory's order. */
    public List<Host> hosts() {
        return List.copyOf(hosts.keySet());
    }

    /**
     * Returns the hosts of a group, with those of its children.
     *
     * @throws NoSuchElementException if there is no such group; the message lists all groups
     */
    public List<Host> group(String name) {
        var members = roles.groups().get(name);
        if (members == null) {
            throw new NoSuchElementException("the inventory has no group \"" + name + "\", only "
                    + new TreeSet<>(roles.groups().keySet()));
        }
        return hosts(members);
    }

    /** The variables that are not taken, and the hosts that have no role. */
    public List<Problem> warnings() {
        return warnings;
    }

    /** A host's {@code ansible_user}. */
    public Optional<String> user(Host host) {
        return said(host).flatMap(InventoryHost::user);
    }

    /** A host's {@code ansible_ssh_private_key_file}, as it is written. */
    public Optional<String> keyFile(Host host) {
        return said(host).flatMap(InventoryHost::keyFile);
    }

    /** A host's {@code ansible_host}, if its {@code ip} gives the node another address. */
    public Optional<String> loginAddress(Host host) {
        return said(host).flatMap(InventoryHost::loginAddress);
    }

    /** Whether a host has {@code ansible_become}. */
    public boolean becomesRoot(Host host) {
        return said(host).filter(InventoryHost::becomesRoot).isPresent();
    }

    @Override
    public String toString() {
        return "an inventory with masters " + hosts(roles.masters()) + " and workers " + hosts(roles.workers());
    }

    private Optional<InventoryHost> said(Host host) {
        return Optional.ofNullable(hosts.get(host));
    }

    private static List<Host> hosts(List<InventoryHost> found) {
        return found.stream().map(InventoryHost::host).toList();
    }
}
