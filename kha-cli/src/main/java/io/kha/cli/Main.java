package io.kha.cli;

import io.kha.Kha;
import io.kha.KhaException;
import io.kha.transport.TransportException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Starts the command, and turns what goes wrong into a message and an exit code. */
@Command(
        name = "kha",
        scope = CommandLine.ScopeType.INHERIT,
        mixinStandardHelpOptions = true,
        sortOptions = false,
        abbreviateSynopsis = true,
        description = "Builds and keeps highly available Kubernetes clusters on Linux hosts, over SSH.",
        footer = {
            "%nExamples:",
            "  kha init                   write a definition to cluster.yaml",
            "  kha apply --simulated      build it on hosts in memory",
            "  kha apply --user ubuntu    build it on your hosts",
            "  kha plan --help            the options of a command",
            "%nExit codes: 0 done, 1 an error, 2 a plan has changes or a check has findings."
        })
public final class Main {
    static final int DONE = 0;
    static final int FAILED = 1;
    static final int DIFFERS = 2;

    private Main() {}

    /** Runs the command. */
    public static void main(String[] args) {
        System.getProperties().putIfAbsent("org.slf4j.simpleLogger.defaultLogLevel", "off");
        var in = new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()));
        System.exit(run(
                new Terminal(in, System.in, System.out, System.err, Window.open(), System.getenv(), Login::ssh), args));
    }

    static int run(Terminal terminal, String... args) {
        try {
            return commandLine(terminal, args).execute(Guesses.asOptions(args));
        } catch (OutOfMemoryError e) {
            long heap = Runtime.getRuntime().maxMemory() >> 20;
            terminal.err()
                    .println(terminal.shown("kha has run out of memory (" + e.getMessage() + ") with a heap of " + heap
                            + " MiB: run the command again with more, as by KHA_JAVA_OPTS=-Xmx" + (heap / 512 + 1)
                            + "g"));
            return FAILED;
        }
    }

    static CommandLine commandLine(Terminal terminal, String... args) {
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
        needed(all, args).forEach(command -> line.addSubcommand(command.in(terminal)));
        line.addSubcommand(new SchemaCommand(terminal));
        var completion = new CommandLine(new AutoComplete.GenerateCompletion());
        line.addSubcommand("completion", completion);
        completion
                .getCommandSpec()
                .usageMessage()
                .description("Prints the script that completes commands in bash and zsh.")
                .footer("%nExample:", "  source <(kha completion)");
        line.getCommandSpec().version("kha " + Kha.version());
        line.getSubcommands().values().forEach(command -> command.getCommandSpec()
                .version(line.getCommandSpec().version()));
        return line.setOut(new PrintWriter(terminal.out(), true, Charset.defaultCharset()))
                .setErr(new PrintWriter(terminal.err(), true, Charset.defaultCharset()))
                .setExpandAtFiles(false)
                .registerConverter(Path.class, Main::path)
                .setParameterExceptionHandler((e, typed) -> misused(e, typed, terminal))
                .setExecutionExceptionHandler((e, command, parsed) -> failed(e, terminal));
    }

    /** Only the command that is called, if one is: picocli takes a tenth of a second to read the options of all. */
    private static List<Subcommand> needed(List<Subcommand> all, String... args) {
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
        return typed.startsWith("~/") ? Path.of(System.getProperty("user.home"), typed.substring(2)) : Path.of(typed);
    }

    /** picocli's own code for this is 2, which here means changes. */
    private static int misused(CommandLine.ParameterException e, String[] args, Terminal terminal) {
        var command = e.getCommandLine();
        if (args.length == 0) {
            command.usage(command.getErr());
        } else if (Guesses.answer(args[0]).isPresent()) {
            command.getErr().println(terminal.shown(Guesses.answer(args[0]).orElseThrow()));
        } else {
            command.getErr().println(e.getMessage());
            CommandLine.UnmatchedArgumentException.printSuggestions(e, command.getErr());
            command.getErr().println("See " + command.getCommandSpec().qualifiedName() + " --help");
        }
        return FAILED;
    }

    private static int failed(Exception e, Terminal terminal) {
        if (e instanceof FileAlreadyExistsException) {
            terminal.err()
                    .println(terminal.window()
                            .fit(e.getMessage() + " exists, and kha does not overwrite it: name another file"));
        } else if (e instanceof NoSuchFileException) {
            terminal.err().println("no such file or folder: " + e.getMessage());
        } else if (e instanceof AccessDeniedException) {
            terminal.err().println("this user may not use " + e.getMessage());
        } else if (e instanceof KhaException
                || e instanceof TransportException
                || e instanceof IllegalArgumentException
                || e instanceof NoSuchElementException
                || e instanceof IOException) {
            terminal.err().println(terminal.shown(String.valueOf(e.getMessage())));
        } else {
            e.printStackTrace(terminal.err()); // a defect of kha
        }
        return FAILED;
    }
}
