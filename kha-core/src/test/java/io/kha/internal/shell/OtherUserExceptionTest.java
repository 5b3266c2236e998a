package io.kha.internal.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.kha.Diagnostic;
import io.kha.Wording;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OtherUserExceptionTest {
    private static Diagnostic asked(String wanted, String refused) {
        var output = "Please login as the user \"" + wanted + "\" rather than the user \"" + refused + "\".\n\n";
        return assertThrows(OtherUserException.class, () -> OtherUserException.check("m1", output, Wording.COMMAND))
                .diagnostics()
                .getFirst();
    }

    /** Amazon Linux, Azure and Oracle differ only in the names. cloud-init's ssh_redirect_user refuses other users than root. */
    @ParameterizedTest
    @CsvSource({"ec2-user,root", "azureuser,root", "opc,root", "ubuntu,opc", "Jo.Doe_1,root", "NONE2,root"})
    void namesBothUsers(String wanted, String refused) {
        var problem = asked(wanted, refused);
        assertEquals("the host asks for the SSH user " + wanted + " instead of " + refused, problem.what());
        assertEquals(
                "pass `--user " + wanted + "`, or write `ssh: {user: " + wanted + "}` in the definition",
                problem.remedy());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "NONE",
                "",
                "a;id",
                "$(id)",
                "-oUser=a",
                "a, key: b",
                "a\033[2J",
                "a\nb",
                "üser",
                "abcdefghijklmnopqrstuvwxyz0123456"
            })
    void repeatsOnlyAPlainName(String wanted) {
        var problem = asked(wanted, "root");
        assertEquals("the host asks for another SSH user instead of root", problem.what());
        assertEquals("pass `--user NAME`, or write `ssh: {user: NAME}` in the definition", problem.remedy());
    }

    @Test
    void waitsForTheRestOfAName() {
        assertFalse(OtherUserException.isIn("Please login as the user \"ubu"));
        assertFalse(OtherUserException.isIn("Please login as the user \"ubuntu\" rather than the user \"ro"));
    }
}
