package io.kha.internal.step;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class DeferredTest {
    @Test
    void anAgendaKeepsTheFormOfSavedPlans() {
        var saved = """
                {"postponed":["dns/set","kubeadm/renewed@m1","@w1","@services.getty@tty1@w2"],"moved":[]}""";
        var agenda = new Agenda(
                List.of(
                        new Deferred.Step("dns/set"),
                        new Deferred.StepOnHost("kubeadm/renewed", "m1"),
                        new Deferred.Edits("w1"),
                        new Deferred.Item("services.getty@tty1", "w2")),
                List.of());
        assertEquals(agenda, JsonMapper.shared().readValue(saved, Agenda.class));
        assertEquals(saved, JsonMapper.shared().writeValueAsString(agenda));
    }
}
