package io.kha.internal.inventory;

import io.kha.ErrorCode;
import io.kha.internal.util.LineEndings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Reads from a program's ELF header which machine the program is for. */
public final class Elf {
    private static final Map<Integer, String> MACHINES =
            Map.of(62, "x86_64", 183, "aarch64", 40, "armv7l", 21, "ppc64le", 22, "s390x", 243, "riscv64");

    private final Path program;
    private final byte[] head;

    private Elf(Path program, byte[] head) {
        this.program = program;
        this.head = head;
    }

    /** Reads the start of a program or script. */
    static Elf of(Path program) throws IOException {
        try (var in = Files.newInputStream(program)) {
            return new Elf(program, in.readNBytes(256)); // as much as Linux reads of a #! line
        }
    }

    /** The machine as {@code uname -m} prints it; empty if the file is not in ELF format, such as a script. */
    Optional<String> machine() {
        return machine(head);
    }

    /** The same for the bytes of a file. */
    public static Optional<String> machine(byte[] head) {
        if (head.length < 20 || head[0] != 0x7f || head[1] != 'E' || head[2] != 'L' || head[3] != 'F') {
            return Optional.empty();
        }
        var code = head[5] == 2 ? (head[18] & 0xff) << 8 | head[19] & 0xff : (head[19] & 0xff) << 8 | head[18] & 0xff;
        return Optional.of(MACHINES.getOrDefault(code, "machine " + code));
    }

    /** The number that a header has for a machine. */
    static short code(String machine) {
        return MACHINES.keySet().stream()
                .filter(code -> machine.equals(MACHINES.get(code)))
                .findFirst()
                .orElseThrow()
                .shortValue();
    }

    /** Whether this machine may be able to start a file. Where it cannot start one for Linux, the JDK would have a shell read it. */
    public static boolean mayRunHere(Path program) throws IOException {
        var machine = of(program).machine();
        var own = Path.of("/proc/self/exe");
        return machine.isEmpty() || (Files.isReadable(own) && of(own).machine().equals(machine));
    }

    /** Whether Linux can start the file: an ELF file or a script. */
    boolean isProgram() {
        return machine().isPresent() || head.length >= 2 && head[0] == '#' && head[1] == '!';
    }

    /** Fails for a script with CRLF, such as a CNI plugin: executables are sent as they are. */
    void refuseCrlf() {
        if (LineEndings.isCrlfScript(head)) {
            throw ErrorCode.INVALID_FILE.exception(
                    program + " is a script with CRLF line endings, which Linux cannot run",
                    "save it with LF, and set eol=lf for it in .gitattributes");
        }
    }

    /** Fails if Linux cannot start the file. */
    void requireProgram() {
        if (!isProgram()) {
            throw ErrorCode.INVALID_FILE.exception(
                    program + " is not a Linux binary", "give the directory or archive of a Linux release");
        }
    }
}
