package dev.trimtab.cli.credentials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class HostKeyEditTest {
    private final HostKeyEdit edit = new HostKeyEdit("""
            [a]:830,b rsa AAAA1111
            [via-ulm@a]:830 rsa AAAA2222
            call-home rsa AAAA3333
            @revoked [a]:830 rsa AAAA4444
            |1|c3Nzc3Nzc3Nzc3Nzc3Nzc3Nzc3M=|EQs1ZcmCVx9v5euT07EjIaiSi28= rsa AAAA5555
            """);

    @Test
    void newKeyReplacesOnlyThoseOfItsHost() {
        edit.pin("[a]:830 rsa AAAA6666");
        edit.pin("call-home rsa AAAA7777");

        assertThat(edit.file()).isEqualTo("""
                b rsa AAAA1111
                [via-ulm@a]:830 rsa AAAA2222
                call-home rsa AAAA3333
                @revoked [a]:830 rsa AAAA4444
                [a]:830 rsa AAAA6666
                call-home rsa AAAA7777""");
    }

    @Test
    void keysAreDroppedByHostOrFingerprint() {
        edit.forget("via-ulm@a");
        edit.forget("SHA256:GOyab3xjEPR+5d1jDnn7qxtSTcjXrvOc938pN52MxUk");

        assertThat(edit.file()).contains("AAAA1111").doesNotContain("AAAA2222", "AAAA3333");
        assertThatThrownBy(() -> edit.forget("c")).hasMessageContaining("no host key of [c]:830");
    }

    @Test
    void givenFileSaysWhatItDrops() {
        edit.replaceAll("# lab\nb rsa AAAA1111");

        assertThat(edit.summary().getLast()).startsWith("host keys dropped: [a]:830, [via-ulm@a]:830, SHA256:");
        assertThatThrownBy(() -> edit.replaceAll("b")).hasMessageContaining("not a host with its key");
    }
}
