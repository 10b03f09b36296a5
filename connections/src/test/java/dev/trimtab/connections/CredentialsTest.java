package dev.trimtab.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CredentialsTest {
    @TempDir
    Path root;

    private Credentials with(String file, String text) throws IOException {
        Files.writeString(Files.createDirectories(root.resolve("lab")).resolve(file), text);
        return CredentialSource.below(root).named("lab");
    }

    private static void assertRefused(ThrowingCallable call, String message) {
        assertThatExceptionOfType(CredentialsException.class)
                .isThrownBy(call)
                .withMessage(message)
                .withNoCause();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a b", "a b\n", " a b\r\n\n", "\uFEFFa b"})
    void whiteSpaceAtTheEndsAndAByteOrderMarkAreDropped(String text) throws IOException {
        assertThat(with("password", text).line("password")).isEqualTo("a b");
    }

    @Test
    void missingAndBlankFilesAreEmpty() throws IOException {
        Credentials lab = with("token", "\n");

        assertThat(lab.line("token") + lab.text("password")).isEmpty();
        assertRefused(() -> lab.require("password"), "credentials 'lab': the file password is missing");
        assertRefused(() -> lab.require("token").token(), "credentials 'lab': token does not hold one token");
    }

    @ParameterizedTest
    @ValueSource(strings = {"two\nlines", "grüße"})
    void textMayHaveWhatAHeaderMayNot(String text) throws IOException {
        Credentials lab = with("password", text);

        assertThat(lab.text("password")).isEqualTo(text);
        assertRefused(() -> lab.line("password"), "credentials 'lab': password must have one line of ASCII characters");
    }

    @Test
    void sizeIsBounded() throws IOException {
        String largest = "x".repeat(CredentialFile.BYTES_MAX);

        assertThat(with("token", largest).text("token")).hasSameSizeAs(largest);
        assertRefused(
                () -> with("token", largest + "x").text("token"), "credentials 'lab': token is larger than 4 MiB");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".", "..", "../lab", "lab/.", "absent", "a\0"})
    void nameLeadsOnlyToAFolderDirectlyBelow(String name) throws IOException {
        with("token", "t");

        assertRefused(
                () -> CredentialSource.below(root).named(name),
                "the server's folder of credentials has no folder '" + name + "'");
    }

    @Test
    void fileNameStaysInTheFolderButLinksAreFollowed() throws IOException {
        Credentials lab = with("username", "ann");
        Path outside = Files.writeString(root.resolve("outside"), "t");
        Files.createSymbolicLink(root.resolve("lab/token"), outside);

        assertThat(lab.has("../outside") || lab.has(outside.toString())).isFalse();
        assertThat(lab.text("token")).isEqualTo("t");
    }

    @Test
    void renewedFileCountsAtOnce() throws IOException {
        Credentials lab = with("token", "old");
        assertThat(Login.of(lab).authorization()).contains("Bearer old");

        with("token", "new");

        assertThat(Login.of(lab).authorization()).contains("Bearer new");
    }

    @Test
    void certificateNeedsItsKey() throws Exception {
        Credentials lab = with("tls.crt", TestKey.of("EC").certificate());

        assertRefused(lab::tls, "credentials 'lab': the file tls.key is missing");
    }

    @Test
    void loginNeedsATokenOrANameWithAPassword() throws IOException {
        String needs = "credentials 'lab': they need a file token, or the files username and password";

        assertRefused(() -> Login.of(with("token", "")), needs);
        assertRefused(() -> Login.of(with("username", "ann")), needs);
        assertThat(Login.of(with("password", "secret")).authorization()).contains("Basic YW5uOnNlY3JldA==");
    }

    @Test
    void credentialsNeedNoFolder() {
        var stored = Map.of("token", TestKey.file("token", "t\n"));

        Login login = Login.of(new Credentials("stored", file -> Optional.ofNullable(stored.get(file))));

        assertThat(login.authorization()).contains("Bearer t");
    }
}
