package io.kha.ssh;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.InvalidClusterException;
import io.kha.Inventory;
import io.kha.Pool;
import io.kha.Secret;
import io.kha.SshLogin;
import io.kha.Wording;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.shell.BackgroundThreads;
import io.kha.internal.shell.Elevation;
import io.kha.internal.shell.ShellConnection;
import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Home;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Patience;
import io.kha.transport.Connection;
import io.kha.transport.Transport;
import io.kha.transport.TransportException;
import io.kha.transport.TransportException.Kind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.schmizz.sshj.Config;

/**
 * Reaches hosts over SSH, with the same SSH settings for all hosts except those of {@link #forHost} and {@link #forPool}. Each setting gives a new value:
 *
 * <pre>{@code
 * Ssh.as("ops").key("~/.ssh/id_ed25519")
 * }</pre>
 *
 * <p>A host's key must be known before anything is sent to it: by OpenSSH's files ({@code ~/.ssh/known_hosts}, {@code known_hosts2} and
 * their likes in {@code /etc/ssh}) unless others are named, or by its fingerprint. It is judged as OpenSSH does with strict checking,
 * and a malformed line is an error. The user's other SSH settings are read only by {@link #config}, and no agent is asked unless it is named.
 *
 * <p>A definition's {@linkplain SshLogin logins} are followed. They go before {@link #as}, {@link #port} and what a configuration says;
 * {@link #user}, {@link #key}, {@link #knownHosts}, {@link #jump}, {@link #reachedAt} and {@link #logins} go before them.
 *
 * <p>Connecting is tried three times, to a jump host too, the rest not at all. A host that goes silent is noticed within five
 * {@link #keepAlive keepAlives}, 25 seconds unless set otherwise.
 *
 * <p>Immutable and thread-safe. Holds no connection, and no thread when none is open, except for {@link #system()}.
 */
@CheckReturnValue
public final class Ssh implements Transport {
    private final Settings settings;
    private final Config config;
    private final BackgroundThreads background;
    private final ConfiguredLogins configured;

    private Ssh(Settings settings, Config config, BackgroundThreads background) {
        this(settings, config, background, new ConfiguredLogins(settings, login -> new Ssh(login, config, background)));
    }

    private Ssh(Settings settings, Config config, BackgroundThreads background, ConfiguredLogins configured) {
        this.settings = settings;
        this.config = config;
        this.background = background;
        this.configured = configured;
    }

    /** Logs in as this user. A user other than root becomes root by sudo, which needs {@link #sudoPassword} if it asks for one. */
    public static Ssh as(String typed) {
        return new Ssh(new Settings(Given.name("user", typed)), new Algorithms(), new BackgroundThreads());
    }

    /**
     * Connects with the {@code ssh} in the PATH, which gets this program's environment and reads the user's configuration. ssh chooses the
     * user unless {@link #user} or the definition names one, and a user other than root needs sudo. Host keys are always verified.
     *
     * <p>ssh may ask on the terminal for a password or a second factor, once for each host or bastion. Its connections are shared with
     * the values derived from this one, and stay open until {@link #close()}. On Windows it logs in for each command, and cannot ask.
     *
     * <p>Connecting is refused with {@link #password}, {@link #passphrase}, {@link #key(Secret)}, {@link #pin}, {@link #jump} and
     * {@link #acceptUnknownHostKeysInsecurely}, and with a configuration other than {@code ~/.ssh/config} that only the definition names.
     */
    public static Ssh system() {
        return system(new SystemSsh(System.getenv(), !SystemSsh.WINDOWS));
    }

    static Ssh system(SystemSsh client) {
        return new Ssh(new Settings(""), new Algorithms(), new BackgroundThreads()).with(s -> {
            s.system = client;
            s.hostLines = ConfigReader.hostLines(Settings.usersConfig());
        });
    }

    /** Logs in as another user, with all other settings as they are. After {@link #config}, this user goes before that of the file. */
    public Ssh user(String user) {
        return with(s -> {
            s.user = Given.name("user", user);
            s.userGiven = true;
            s.userOverConfig = !s.config.isEmpty();
        });
    }

    /** Connects to this port instead of 22. A host that has {@linkplain Host#port() another port} in the definition keeps it. */
    public Ssh port(int port) {
        if (port < 1 || port > 65535) {
            throw new IllegalArgumentException("a port from 1 to 65535 was expected, not " + port);
        }
        return with(s -> s.port = port);
    }

    /**
     * Reaches one host with other SSH settings, which override those of its pool. They inherit nothing; to share settings, derive them
     * from a common value: {@code ops.forHost("w1", ops.user("ubuntu"))}. Their own settings by host or pool are not used.
     *
     * @param host the host's name, DNS name or address
     */
    public Ssh forHost(String host, Ssh login) {
        var address = Address.parse(host);
        if (address.port() != 0) {
            throw new IllegalArgumentException("a host without a port was expected, not '" + host
                    + "': set the port in the SSH settings, with port(..)");
        }
        return with(s -> s.hosts = Settings.with(s.hosts, address.name(), Objects.requireNonNull(login, "login")));
    }

    /** Reaches the hosts of a {@link Pool} with other SSH settings, as {@link #forHost} does. Hosts that are leaving are in no pool. */
    public Ssh forPool(String pool, Ssh login) {
        return with(s ->
                s.pools = Settings.with(s.pools, Given.name("pool", pool), Objects.requireNonNull(login, "login")));
    }

    /**
     * Follows a configuration of OpenSSH, such as {@code ~/.ssh/config}, which is read now. What it says of a host's name, user, port, jump
     * hosts, agent and known hosts goes before the settings of this value, and its keys are tried first. A host is looked up by its node's name
     * if a {@code Host} line has that very name, and otherwise by its DNS name or address. Where kha cannot follow the file, as with
     * {@code Match exec}, the connection is refused with the line: use {@link #system()}, which passes the file to ssh.
     *
     * @throws IllegalArgumentException if the file, or one that it includes, cannot be read or has a malformed line
     */
    public Ssh config(Path file) {
        return with(s -> {
            var path = Home.expanded(file);
            if (s.system == null) {
                s.config = ConfigLine.read(path);
            } else if (Files.isReadable(path)) {
                s.configFile = Optional.of(path);
                s.hostLines = ConfigReader.hostLines(path);
            } else {
                throw new IllegalArgumentException(
                        "the SSH configuration " + path + " does not exist or cannot be read");
            }
            s.configGiven = true;
            s.userOverConfig = false;
            s.knownHostsOverConfig = false;
            s.usualKeys = true;
        });
    }

    /**
     * Gives each host of an inventory the SSH settings that its variables name, over the settings that this value has now: user, private key,
     * and {@code ansible_host} where that is not the node's address.
     */
    public Ssh logins(Inventory inventory) {
        var logins = new HashMap<>(settings.hosts);
        var common = with(s -> s.inventoryGiven = true);
        for (var host : inventory.hosts()) {
            var login = inventory.user(host).map(this::user).orElse(this);
            login = inventory.keyFile(host).map(login::key).orElse(login);
            var other = inventory.loginAddress(host);
            login = other.isPresent() ? login.reachedAt(host.address(), other.get()) : login;
            login = new Ssh(
                    login.settings, config, background, common.configured); // so that all share their jump hosts
            logins.putIfAbsent(host.name(), login);
            logins.putIfAbsent(Address.canonical(host.address()), login); // for a node of another name
        }
        return common.with(s -> s.hosts = Map.copyOf(logins));
    }

    /**
     * Adds a private key to log in with, in a format of OpenSSH, PEM or PuTTY. {@code ~/} at the begin is the home directory. The file is
     * read when a connection is made, so it may be written after this call. An unusable file is reported before a host is contacted.
     *
     * @throws IllegalArgumentException if the path is a directory, or the text is the key itself
     */
    public Ssh key(String path) {
        return key(Path.of(noKey(path).strip()));
    }

    /** Adds a private key to log in with, as {@link #key(String)} does. */
    public Ssh key(Path path) {
        var _ = noKey(path.toString());
        Path file = Home.expanded(path);
        if (Files.isDirectory(file)) {
            throw new IllegalArgumentException(
                    "the path of a private key's file is expected, but " + file + " is a directory");
        }
        return key(LoginKey.in(file));
    }

    /**
     * Adds a private key that is not in a file, for example from a vault. The formats are those of {@link #key(String)}. No message
     * contains any part of the key.
     *
     * @throws IllegalArgumentException if this is not a complete private key
     */
    public Ssh key(Secret key) {
        LoginKey given = LoginKey.of(key);
        try {
            KeyFile.text(given, settings.wording);
        } catch (KeyFile.UnusableException e) {
            throw new IllegalArgumentException(e.getMessage()); // no cause, since a cause could contain the key
        }
        return key(given);
    }

    /**
     * Tries {@code id_rsa}, {@code id_ecdsa} and {@code id_ed25519} in {@code ~/.ssh} where no key is named, after the keys of an agent. Those that
     * cannot be used are passed over.
     */
    public Ssh usualKeys() {
        return with(s -> s.usualKeys = true);
    }

    private Ssh key(LoginKey key) {
        return with(s -> s.keys = Lists.with(s.keys, key));
    }

    /**
     * Logs in with the keys that an ssh-agent holds, also those of security keys, and certificates. Keys named by {@link #key} come first,
     * for a host lets a user try few; then the file of the public half is enough.
     *
     * @param socket where the agent listens: {@code Path.of(System.getenv("SSH_AUTH_SOCK"))}
     */
    public Ssh agent(Path socket) {
        return with(s -> s.agent = Home.expanded(socket));
    }

    /** The passphrase of private keys that have one. */
    public Ssh passphrase(Secret passphrase) {
        return with(s -> s.passphrase = passphrase);
    }

    /** The password to log in with, should no key do. A line end after it is no part of it. */
    public Ssh password(Secret password) {
        return with(s -> s.password = Given.line(password));
    }

    /** Runs commands as the user that logs in, without sudo. Plans and applies then need a user with the id 0. */
    public Ssh withoutSudo() {
        return with(s -> s.elevation = Elevation.NONE);
    }

    /** Gives sudo this password, which is used only when sudo asks. It appears in no process list on the host. */
    public Ssh sudoPassword(Secret password) {
        return with(s -> s.elevation = Elevation.sudo(Given.line(password)));
    }

    /** Looks for host keys in these files instead of OpenSSH's. A file that is not there is empty. After {@link #config}, they go before those that it names. */
    public Ssh knownHosts(Path... files) {
        return with(s -> {
            s.knownHosts = Stream.of(files).map(Home::expanded).toList();
            s.knownHostsGiven = true;
            s.knownHostsOverConfig = true;
        });
    }

    /**
     * Accepts the key with this fingerprint ({@code SHA256:...}, as {@code ssh-keygen -l} prints it) from any host. Hosts are then no
     * longer looked up in known_hosts, but a key revoked there stays refused. Of several keys a host has, the one of type Ed25519 is
     * asked for first, then ECDSA, then RSA.
     */
    public Ssh pin(String fingerprint) {
        return with(s -> s.pins = s.pins.with(fingerprint));
    }

    /**
     * Accepts the key with this fingerprint from the host at this address, which is then no longer looked up in known_hosts. With a port
     * ({@code [10.0.0.11]:2222}) it is the host at that port alone. Addresses of IPv6 are the same in every spelling, names in upper and
     * lower case.
     */
    public Ssh pin(String address, String fingerprint) {
        return with(s -> s.pins = s.pins.with(address, fingerprint));
    }

    /**
     * Accepts the key of a host that is not known, whoever answers at its address. A key that is known to be another one, or revoked,
     * is refused all the same. Nothing is recorded.
     */
    public Ssh acceptUnknownHostKeysInsecurely() {
        return with(s -> s.unknownAccepted = true);
    }

    /**
     * Asks the hosts of a cluster for their keys, one after the other and without logging in. Whoever answers at a host's address chooses
     * the key, so compare each with what {@code ssh-keygen -l} prints on the host's console before you {@linkplain #pin(String, String) pin} it.
     *
     * @return for each host whose key is neither known nor pinned, the two arguments of {@code pin}: the address, and the fingerprint with
     *     the key's type
     * @throws TransportException if a host that is neither leaving nor out for repair does not answer, its key has changed, or a jump host's key is unknown
     */
    public Map<String, String> unknownHostKeys(Cluster cluster) throws InterruptedException {
        return UnknownHostKeys.of(
                cluster, host -> resolved(host, () -> loginOf(host, cluster)).settings, config, background);
    }

    /**
     * Reads the keys, known hosts, configuration and inventory that this value and the definition name. No host is contacted, and no
     * passphrase is needed.
     *
     * @return the warnings, among them one for each missing key or file of known hosts
     * @throws InvalidClusterException if a file cannot be used
     */
    public List<Diagnostic> check(Cluster cluster) {
        return LoginFiles.warnings(cluster, host -> loginOf(host, cluster));
    }

    /**
     * Reaches the host with this address or DNS name, which it has in the cluster, at another one: a cloud's floating address or a DNS name, with a
     * port ({@code [address]:port}) where that is another than the host's. It is then looked up in known_hosts, among pins and in host
     * certificates by that one.
     */
    public Ssh reachedAt(String address, String other) {
        return with(s -> s.addresses = Settings.with(s.addresses, Address.canonical(address), Address.parse(other)));
    }

    /**
     * Goes by way of another host, which is reached in its own way: its sshd must allow forwarding. There is one connection to it at a
     * time, for all hosts behind it; when that one breaks, so do theirs.
     */
    public Ssh jump(Host host, Ssh way) {
        if (way.settings.system != null) {
            throw new IllegalArgumentException(
                    Remedy.SYSTEM_SSH.in(settings.wording)
                            + " cannot serve only the bastion: use it for the hosts, and set ProxyJump in the SSH configuration");
        }
        return with(s -> s.jump = new SharedConnection(host, way));
    }

    /**
     * Sends every binary and image from this machine. By default, hosts hand them on to each other, for which some run a second sshd at
     * port 10222 during an apply. This also holds for the logins of {@link #forHost} and {@link #forPool}; set in such a login, it holds
     * for its hosts alone.
     */
    public Ssh withoutHandover() {
        return with(s -> s.handover = false);
    }

    /** How the remedies of failed logins name what to set; {@link Wording#JAVA} unless set. Set it before the logins that derive from this one. */
    public Ssh wording(Wording wording) {
        return with(s -> s.wording = Objects.requireNonNull(wording, "wording"));
    }

    /**
     * How long a host is given to take a connection; 10 seconds unless set. To log in it is given 30 seconds more. Unless this or
     * {@link #connectAttempts} is set, a plan, a verification and a status give up a host that has taken no connection 4 seconds after the
     * other hosts.
     */
    public Ssh connectTimeout(Duration timeout) {
        return with(s -> {
            s.connectTimeout = Given.positive(timeout);
            s.patienceGiven = true;
        });
    }

    /**
     * How often it is tried to connect, with growing pauses of half a second and more in between; 3 unless set. Only a host that cannot
     * be reached, or whose connection ends during login, is tried again, never one whose key is wrong or that refuses the user.
     * {@link #system()} tries again only within the {@link #connectTimeout}.
     */
    public Ssh connectAttempts(int attempts) {
        if (attempts < 1) {
            throw new IllegalArgumentException("connectAttempts is at least 1, not " + attempts);
        }
        return with(s -> {
            s.connectAttempts = attempts;
            s.patienceGiven = true;
        });
    }

    /** How often a sign of life is asked for, in whole seconds; 5 seconds unless set. After five without one a connection is given up. */
    public Ssh keepAlive(Duration interval) {
        return with(s -> s.keepAlive = Given.positive(interval));
    }

    @Override
    public Connection connect(Host host) throws TransportException, InterruptedException {
        var login = settings.loginOf(host, Optional.empty());
        if (login.isEmpty() && !settings.pools.isEmpty()) {
            throw new TransportException(
                    Kind.REFUSED,
                    host.name(),
                    "SSH settings are given per pool, but the host's pool is unknown without its cluster: call connect(host, cluster), also from a transport that wraps Ssh");
        }
        return open(
                resolved(host, () -> login.orElse(this).configured(host, Optional.empty())), host, Optional.empty());
    }

    /** Connects to the address that the cluster has for the host. If that comes from a DNS name, the host's key must be known by the name. */
    @Override
    public Connection connect(Host host, Cluster cluster) throws TransportException, InterruptedException {
        return open(resolved(host, () -> loginOf(host, cluster)), host, cluster.dnsName(host));
    }

    private Settings loginOf(Host host, Cluster cluster) {
        var dnsName = cluster.dnsName(host);
        var given = settings.loginOf(host, dnsName)
                .or(() -> cluster.node(host).pool().map(Pool::name).map(settings.pools::get))
                .orElse(this);
        var defined = cluster.ssh(host);
        return defined.isEmpty()
                ? given.configured(host, dnsName)
                : given.configured.in(cluster).of(given.settings, defined, host, dnsName);
    }

    private Settings configured(Host host, Optional<String> dnsName) {
        return settings.config.isEmpty() ? settings : configured.of(settings, host, dnsName);
    }

    private Ssh resolved(Host host, Supplier<Settings> login) {
        try {
            return new Ssh(login.get(), config, background);
        } catch (IllegalArgumentException | InvalidClusterException e) {
            throw new TransportException(Kind.REFUSED, host.name(), String.valueOf(e.getMessage()));
        }
    }

    private Connection open(Ssh login, Host host, Optional<String> dnsName) throws InterruptedException {
        var system = login.settings.system;
        boolean handover = settings.handover && login.settings.handover;
        if (system != null) {
            // A timeout is reported at once, so that an apply can say what it waits for.
            long deadline = System.nanoTime() + login.settings.connectTimeout.toNanos();
            return Attempts.of(
                    login.settings,
                    host,
                    () -> System.nanoTime() - deadline < 0,
                    () -> system.connect(login.settings, host, dnsName, handover));
        }
        var answer = login.settings.patienceGiven ? FirstAnswer.patient() : new FirstAnswer(Patience.current());
        var shell = login.reach(host, dnsName, answer);
        return new ShellConnection(shell, login.settings.elevation().in(login.settings.wording)).handingOn(handover);
    }

    /** Reaches a jump host with all patience, because other calls may wait for the same connection. */
    SshShell reach(Host host) throws InterruptedException {
        return resolved(host, () -> configured(host, Optional.empty()))
                .reach(host, Optional.empty(), FirstAnswer.patient());
    }

    /** Connects and logs in, as often as it may be tried. */
    private SshShell reach(Host host, Optional<String> dnsName, FirstAnswer answer) throws InterruptedException {
        var reached = settings.reached(host, dnsName);
        Login.requireKeys(settings, host);
        SharedConnection jump = settings.jump;
        var onTheWay = new AtomicBoolean(); // what was tried there as often as it may be is not tried again
        return Attempts.of(settings, host, () -> !onTheWay.get() && !answer.isOverdue(), () -> {
            var dial = new Dial(settings, config, reached, background, answer);
            onTheWay.set(true);
            SharedConnection.Share way = jump == null ? null : jump.take();
            onTheWay.set(false);
            return dial.connect(way);
        });
    }

    /** Ends the ssh processes of {@link #system()}, as soon as no connection needs them. */
    @Override
    public void close() {
        Stream.of(List.of(this), settings.hosts.values(), settings.pools.values())
                .flatMap(Collection::stream)
                .flatMap(login -> Stream.ofNullable(login.settings.system))
                .forEach(SystemSsh::close);
    }

    @Override
    public String toString() {
        return settings.system == null ? "ssh as " + settings.user : "the system's ssh";
    }

    private Ssh with(Consumer<Settings> change) {
        return new Ssh(settings.with(change), config, background);
    }

    private String noKey(String path) {
        if (KeyFile.isKey(path)) {
            throw new IllegalArgumentException(
                    "the path of a private key's file is expected, not the key itself: give the key "
                            + Remedy.KEY_ITSELF.in(settings.wording));
        }
        return path;
    }
}
