package io.kha.internal.ansible;

import io.kha.SshLogin;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The logins of an inventory as a definition has them: what all hosts share at the top, and the rest at each host. */
public final class InventoryLogins {
    private InventoryLogins() {}

    public static SshLogin into(SshLogin defaults, InventoryRoles roles) {
        var hosts = Lists.concat(roles.masters(), roles.workers(), roles.etcd());
        var user = shared(hosts, InventoryHost::user);
        var key = shared(hosts, InventoryHost::keyFile);
        var own = new HashMap<String, SshLogin>();
        for (var each : hosts) {
            var login = with(
                    each.loginAddress().map(SshLogin.defaults()::address).orElse(SshLogin.defaults()),
                    each.user().filter(_ -> user.isEmpty()),
                    each.keyFile().filter(_ -> key.isEmpty()));
            if (!login.isEmpty()) {
                own.put(each.host().name(), login);
            }
        }
        var top = with(defaults, user, key).hosts(own);
        return bastion(roles.content()).map(top::jump).orElse(top);
    }

    /** kubespray reaches all hosts through the one of this name. */
    private static Optional<String> bastion(InventoryContent content) {
        return content.hosts().stream()
                .filter(each -> each.host().name().equals("bastion"))
                .filter(_ -> List.of("k8s_cluster", "k8s-cluster").stream().anyMatch(content.groups()::containsKey))
                .findFirst()
                .map(each -> each.user().map(user -> user + "@").orElse("")
                        + Ip.bracketed(each.loginAddress().orElse(each.host().address()))
                        + (each.host().port() == 22 ? "" : ":" + each.host().port()));
    }

    private static Optional<String> shared(List<InventoryHost> hosts, Function<InventoryHost, Optional<String>> value) {
        var values = hosts.stream().map(value).distinct().toList();
        return values.size() == 1 ? values.getFirst() : Optional.empty();
    }

    private static SshLogin with(SshLogin login, Optional<String> user, Optional<String> key) {
        var withUser = user.map(login::user).orElse(login);
        return key.map(Path::of).map(withUser::key).orElse(withUser);
    }
}
