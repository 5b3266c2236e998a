package io.kha.cli;

import io.kha.ErrorCode;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Messages;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Starts the command, and turns what goes wrong into a message and an exit code. */
@Command(
        name = "kha",
        scope = CommandLine.ScopeType.INHERIT,
        mixinStandardHelpOptions = true,
        sortOptions = false,
        abbreviateSynopsis = true,
        description = "Builds and operates highly available Kubernetes clusters on Linux hosts, over SSH.",
        footer = {
            "%nExamples:",
            "  kha init                   write a definition to cluster.yaml",
            "  kha apply --simulated      build it on simulated hosts",
            "  kha apply --user ubuntu    build it on your hosts",
            "  kha plan --help            show the options of a command",
            "%nExit codes:",
            "  0          success, also with warnings",
            "  1          an error, or a plan that was refused or not approved",
            "  2          changes remain, the cluster is not healthy, a check or test did",
            "             not pass, or a host key is unknown",
            "  130, 143   cancelled by Ctrl-C or SIGTERM"
        })
public final class Main {
    static final int DONE = 0;
    static final int FAILED = 1;
    static final int DIFFERS = 2;

    @Option(
            names = "--json",
            scope = CommandLine.ScopeType.INHERIT,
            description = "Print the result or the error as JSON. All other output goes to standard error.")
    boolean json; // Output finds it among the arguments

    private Main() {}

    /** Runs the command. */
    public static void main(String[] args) {
        System.getProperties().putIfAbsent("org.slf4j.simpleLogger.defaultLogLevel", "off");
        var in = new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()));
        var terminal = new Terminal(
                in, System.in, System.out, System.err, Window.open(), System.getenv(), Login::ssh, Clock.systemUTC());
        var output = new Output(args);
        Interruption.atExit(() -> output.print(terminal.out()));
        System.exit(run(terminal, output, args));
    }

    static int run(Terminal terminal, String... args) {
        return run(terminal, new Output(args), args);
    }

    private static int run(Terminal terminal, Output output, String... args) {
        try {
            var line = commandLine(terminal, output, args);
            var text = new StringWriter(); // what picocli prints itself: help, the version, the completion script
            if (output.isJson()) {
                line.setOut(new PrintWriter(text));
            }
            Guesses.refuseLookalikes(line);
            int exit = line.execute(Guesses.asOptions(args));
            if (!text.toString().isEmpty()) {
                terminal.err().print(text);
                output.set(Map.of("text", text.toString()));
            }
            return exit;
        } catch (RuntimeException | Error e) {
            return failed(e, terminal, output);
        } finally {
            output.print(terminal.out());
        }
    }

    static CommandLine commandLine(Terminal terminal, Output output, String... args) {
        var line = new CommandLine(new Main());
        var all = Stream.of(
                        new Init(),
                        new Validate(),
                        new HostKeys(),
                        new BundleCommand(),
                        new CheckCommand(),
                        new PlanCommand(),
                        new Apply(),
                        new Verify(),
                        new Status(),
                        new MetricsCommand(),
                        new Kubeconfig(),
                        new DrillCommand(),
                        new BackupCommand(),
                        new Snapshots(),
                        new Rehearse(),
                        new Restore(),
                        new Renew(),
                        new Rotate(),
                        new Reset(),
                        new Adopt(),
                        new History(),
                        new Diagnose(),
                        new TakeOver(),
                        new Simulate())
                .toList();
        needed(all, args).forEach(command -> line.addSubcommand(command.in(terminal, output)));
        line.addSubcommand(new SchemaCommand(terminal, output));
        var completion = new CommandLine(new AutoComplete.GenerateCompletion());
        completion.setCommandName("completion");
        line.addSubcommand(completion);
        completion
                .getCommandSpec()
                .usageMessage()
                .description("Prints the shell completion script for bash and zsh.")
                .footer("%nExample:", "  source <(kha completion)");
        line.getCommandSpec().version("kha " + Kha.version());
        line.getSubcommands()
                .values()
                .forEach(command ->
                        command.getCommandSpec().version(line.getCommandSpec().version()));
        Usage.group(line);
        return line.setOut(new PrintWriter(terminal.out(), true, Charset.defaultCharset()))
                .setErr(new PrintWriter(terminal.err(), true, Charset.defaultCharset()))
                .setExpandAtFiles(false)
                .registerConverter(Path.class, Main::path)
                .setParameterExceptionHandler((e, typed) -> misused(e, typed, terminal, output))
                .setExecutionExceptionHandler((e, _, _) -> failed(e, terminal, output));
    }

    /** Only the commands that the arguments can reach: picocli takes a tenth of a second to read the options of all. */
    private static List<Subcommand> needed(List<Subcommand> all, String... args) {
        if (List.of(args).equals(List.of("--version"))) {
            return List.of();
        }
        for (var command : all) {
            var name = command.getClass().getAnnotation(Command.class).name();
            if (args.length > 0 && args[0].equals(name)) {
                return List.of(command);
            }
        }
        return all;
    }

    /** A shell leaves the ~ of {@code --file=~/prod.yaml} as it is. */
    static Path path(String typed) {
        return typed.startsWith("~/") || typed.startsWith("~" + File.separator)
                ? Path.of(System.getProperty("user.home"), typed.substring(2))
                : Path.of(typed);
    }

    /** picocli's own code for this is 2, which here means changes. */
    private static int misused(CommandLine.ParameterException e, String[] args, Terminal terminal, Output output) {
        var what = Guesses.extraArgument(e).orElse(String.valueOf(e.getMessage()));
        output.fail(new KhaException(ErrorCode.INVALID_CALL, what));
        var command = e.getCommandLine();
        if (args.length == 0) {
            command.usage(command.getErr());
        } else if (Guesses.answer(command, args).isPresent()) {
            command.getErr()
                    .println(terminal.shown(Guesses.answer(command, args).orElseThrow()));
        } else {
            command.getErr().println(terminal.shown("error[" + ErrorCode.INVALID_CALL + "]: " + what));
            CommandLine.UnmatchedArgumentException.printSuggestions(e, command.getErr());
            command.getErr().println("See " + command.getCommandSpec().qualifiedName() + " --help");
        }
        return FAILED;
    }

    private static int failed(Throwable e, Terminal terminal, Output output) {
        var known = explained(e);
        if (known == null) {
            e.printStackTrace(terminal.err()); // a defect of kha
        } else {
            terminal.err().println(terminal.shown(Messages.of(known)));
        }
        output.fail(known == null ? new KhaException(ErrorCode.UNKNOWN, e.toString()) : known);
        return FAILED;
    }

    private static @Nullable KhaException explained(Throwable e) {
        var said = String.valueOf(e.getMessage());
        return switch (e) {
            case KhaException own -> own;
            case FileAlreadyExistsException _ ->
                ErrorCode.LOCAL_IO.exception(said + " exists, and kha does not overwrite it", "name another file");
            case NoSuchFileException _ -> new KhaException(ErrorCode.LOCAL_IO, "no such file or directory: " + said);
            case AccessDeniedException _ -> new KhaException(ErrorCode.LOCAL_IO, "permission denied: " + said);
            case IOException _ -> new KhaException(ErrorCode.LOCAL_IO, said);
            case IllegalArgumentException _ -> new KhaException(ErrorCode.INVALID_CALL, said);
            case OutOfMemoryError _ -> {
                long heap = Runtime.getRuntime().maxMemory() >> 20;
                var more = "run the command again with a larger heap, for example KHA_JAVA_OPTS=-Xmx" + (heap / 512 + 1)
                        + "g";
                yield new KhaException(
                        ErrorCode.UNKNOWN,
                        "kha has run out of memory (" + said + ") with a heap of " + heap + " MiB: " + more);
            }
            default -> null;
        };
    }
}
