package io.kha.examples.bench;

import io.kha.Definition;
import io.kha.examples.Lab;

/** Prints the definition of the lab's cluster, for a bench of the command. */
final class LabDefinition {
    private LabDefinition() {}

    public static void main(String[] args) {
        System.out.print(Definition.toYaml(Lab.ofThisProcess().cluster()));
    }
}
