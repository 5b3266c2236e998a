package io.kha.cli;

import java.lang.reflect.Field;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Groups the commands and options in the help. An {@code ArgGroup} would also change how the options are parsed. */
final class Usage {
    private static final int NAME_WIDTH = 14;

    private static final List<Map.Entry<String, List<String>>> JOBS = List.of(
            Map.entry("Prepare", List.of("init", "adopt", "validate", "host-keys", "bundle", "check")),
            Map.entry("Build and change", List.of("plan", "apply", "reset", "take-over")),
            Map.entry("Inspect and test", List.of("status", "verify", "metrics", "history", "diagnose", "drill")),
            Map.entry("Manage access and certificates", List.of("kubeconfig", "renew", "rotate")),
            Map.entry("Back up and restore", List.of("backup", "snapshots", "rehearse", "restore")),
            Map.entry("Other commands", List.of("simulate", "schema", "completion")));

    private enum Group {
        OWN("Options"),
        SSH("SSH options"),
        OUTPUT("Output options"),
        GENERAL("General options");

        private final String heading;

        Group(String heading) {
            this.heading = heading;
        }
    }

    private Usage() {}

    /** Affects only the subcommands that were added before. */
    static void group(CommandLine kha) {
        var sections = new HashMap<>(kha.getHelpSectionMap());
        sections.remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        sections.remove(UsageMessageSpec.SECTION_KEY_OPTION_LIST_HEADING);
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, Usage::commands);
        sections.put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, Usage::options);
        kha.setHelpSectionMap(sections);
    }

    private static String commands(Help help) {
        int width = help.commandSpec().usageMessage().width();
        var text = new StringBuilder();
        for (var job : JOBS) {
            var table = Help.TextTable.forColumns(
                    help.colorScheme(),
                    new Column(NAME_WIDTH, 2, Column.Overflow.SPAN),
                    new Column(width - NAME_WIDTH, 0, Column.Overflow.WRAP));
            for (var name : job.getValue()) {
                var command = help.subcommands().get(name);
                if (command != null) {
                    table.addRowValues(
                            command.commandNamesText(", "),
                            help.colorScheme()
                                    .text(command.commandSpec().usageMessage().description()[0]));
                }
            }
            text.append(section(help, job.getKey(), table.toString()));
        }
        return text.toString();
    }

    /** picocli lists a superclass's options first, so those of the command's own class are moved to the front. */
    private static String options(Help help) {
        var own = help.commandSpec().userObject().getClass();
        var groups = help.commandSpec().options().stream()
                .filter(option -> !option.hidden())
                .sorted(Comparator.comparing(option -> !isDeclaredIn(own, option)))
                .collect(Collectors.groupingBy(Usage::groupOf));
        var text = new StringBuilder();
        for (var group : Group.values()) {
            var options = groups.getOrDefault(group, List.of());
            text.append(section(help, group.heading, help.optionListExcludingGroups(options)));
        }
        return text.toString();
    }

    private static Group groupOf(OptionSpec option) {
        return switch (option.longestName()) {
            case "--json", "--verbose", "--log" -> Group.OUTPUT;
            case "--file", "--cache", "--simulated", "--simulated-in", "--help", "--version" -> Group.GENERAL;
            default -> isDeclaredIn(Login.class, option) ? Group.SSH : Group.OWN;
        };
    }

    private static boolean isDeclaredIn(Class<?> type, OptionSpec option) {
        return option.userObject() instanceof Field field
                && field.getDeclaringClass().getNestHost().equals(type);
    }

    private static String section(Help help, String heading, String rows) {
        return rows.isEmpty() ? "" : help.createHeading("%n" + heading + ":%n") + rows;
    }
}
