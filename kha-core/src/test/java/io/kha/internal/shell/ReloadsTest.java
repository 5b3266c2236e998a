package io.kha.internal.shell;

import static io.kha.transport.Op.Unit.Action.ENABLE;
import static io.kha.transport.Op.Unit.Action.RELOAD;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.transport.Op;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReloadsTest {
    @Test
    void onlyTheReloadRightBeforeAnEnableIsLeftToIt(@TempDir Path folder) throws Exception {
        var ops = Stream.of(RELOAD, RELOAD, ENABLE, RELOAD)
                .<Op>map(action -> new Op.Unit("a.service", action))
                .toList();
        var reload = List.of("systemctl", "daemon-reload");
        assertEquals(
                List.of(reload, List.of("systemctl", "enable", "--", "a.service"), reload),
                new StubbedShell(folder, "systemctl").done(ops));
    }
}
