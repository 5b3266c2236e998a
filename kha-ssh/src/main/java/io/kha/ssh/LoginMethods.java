package io.kha.ssh;

import io.kha.Secret;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.shell.BackgroundThreads;
import io.kha.internal.util.Home;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;
import net.schmizz.sshj.userauth.keyprovider.KeyPairWrapper;
import net.schmizz.sshj.userauth.method.AuthKeyboardInteractive;
import net.schmizz.sshj.userauth.method.AuthMethod;
import net.schmizz.sshj.userauth.method.AuthPassword;
import net.schmizz.sshj.userauth.method.AuthPublickey;
import net.schmizz.sshj.userauth.method.PasswordResponseProvider;
import net.schmizz.sshj.userauth.password.PasswordFinder;
import net.schmizz.sshj.userauth.password.PasswordUtils;

/**
 * The ways to log in, in the order in which they are tried: the keys that are named, by the agent where it holds them, then the
 * agent's others, then the usual keys, then the password.
 *
 * @param methods as sshj knows them
 * @param names what they are, for messages
 * @param passedOver why the agent, or a key that is not required, cannot be used
 */
record LoginMethods(List<AuthMethod> methods, List<String> names, List<String> passedOver) {

    /** Gathers them. */
    static LoginMethods of(Settings settings, BackgroundThreads background)
            throws KeyFile.UnusableException, InterruptedException {
        var means = new LoginMethods(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        Path socket = settings.agent;
        Agent agent = socket == null ? null : new Agent(socket, background);
        List<HostKey> all = agent == null ? List.of() : means.keysOf(agent, settings);
        var usual = settings.usualKeys && settings.keys.isEmpty() ? usualKeys() : List.<LoginKey>of();
        var held = new ArrayList<>(all);
        for (LoginKey key : settings.keys) {
            List<HostKey> named = about(key, held);
            if (agent != null && !named.isEmpty()) {
                means.names.add(key.name());
                means.methods.add(byAgent(agent, named, List.of(key)));
                held.removeAll(named);
            } else {
                means.add(key, settings);
            }
        }
        if (agent != null && !held.isEmpty()) {
            means.methods.add(byAgent(agent, held, usual));
            means.names.add((means.names.isEmpty() ? "" : "other ") + "keys of the agent at " + socket);
        }
        for (LoginKey key : usual) {
            if (about(key, all).isEmpty()) {
                means.add(key, settings);
            }
        }
        Secret password = settings.password;
        if (password != null) {
            means.methods.add(new AuthPassword(finder(password)));
            means.methods.add(new AuthKeyboardInteractive(new PasswordResponseProvider(finder(password))));
            means.names.add("a password");
        }
        settings.unusedLine.ifPresent(means.passedOver::add);
        return means;
    }

    /** Offers the certificates beside the key files first. The agent signs only for an identity that it holds, so it is asked for that. */
    private static AuthAgent byAgent(Agent agent, List<HostKey> held, List<LoginKey> files) {
        var signers = new LinkedHashMap<HostKey, HostKey>();
        for (var file : files) {
            HostKey certificate = file.certificate();
            HostKey half = file.half();
            if (certificate != null && half != null && certificate.isAbout(half)) {
                about(file, held).forEach(identity -> signers.putIfAbsent(certificate, identity));
            }
        }
        held.forEach(identity -> signers.put(identity, identity));
        return new AuthAgent(
                (key, data, flags) -> agent.sign(signers.getOrDefault(key, key), data, flags),
                List.copyOf(signers.keySet()));
    }

    private List<HostKey> keysOf(Agent agent, Settings settings) throws InterruptedException {
        if (String.valueOf(settings.agent).replace('\\', '/').matches("/+\\./pipe/.*")) {
            passedOver.add("the agent at " + settings.agent + " is a named pipe, which needs the system's ssh: use "
                    + Remedy.SYSTEM_SSH.in(settings.wording));
            return List.of();
        }
        try {
            return agent.keys();
        } catch (Agent.AgentException e) {
            passedOver.add(String.valueOf(e.getMessage()));
            return List.of();
        }
    }

    private static List<HostKey> about(LoginKey key, List<HostKey> held) {
        HostKey half = held.isEmpty() ? null : key.half();
        return half == null
                ? List.of()
                : held.stream().filter(k -> k.isAbout(half)).toList();
    }

    static List<LoginKey> usualKeys() {
        return Stream.of("id_rsa", "id_ecdsa", "id_ed25519")
                .map(name -> Home.expanded(Path.of("~/.ssh", name)))
                .filter(Files::exists)
                .map(LoginKey::ifUsable)
                .toList();
    }

    private void add(LoginKey key, Settings settings) throws KeyFile.UnusableException {
        KeyPair pair;
        try {
            pair = pair(key, settings);
        } catch (KeyFile.UnusableException e) {
            passedOver.add(String.valueOf(e.getMessage()));
            if (key.required()) {
                throw new KeyFile.UnusableException(String.join("; ", passedOver));
            }
            return;
        }
        names.add(key.name());
        HostKey certificate = key.certificate();
        if (certificate != null && certificate.isAbout(HostKey.of(pair.getPublic()))) {
            methods.add(new AuthAgent(new FileSigner(pair.getPrivate()), List.of(certificate)));
        }
        methods.add(new AuthPublickey(new KeyPairWrapper(pair)));
    }

    private static KeyPair pair(LoginKey key, Settings settings) throws KeyFile.UnusableException {
        try {
            return KeyFile.read(key, settings.passphrase, settings.wording);
        } catch (KeyFile.UnusableException e) {
            if (settings.agent == null) {
                throw e;
            }
            throw new KeyFile.UnusableException(e.getMessage() + "; the agent at " + settings.agent
                    + " does not hold this key either (see ssh-add -l)");
        }
    }

    private static PasswordFinder finder(Secret secret) {
        return PasswordUtils.createOneOff(secret.revealText().toCharArray());
    }
}
