package dev.trimtab.connections;

import static dev.trimtab.connections.TestKey.file;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PemTest {
    private static CertifiedKey read(String certificate, String key) {
        return CertifiedKey.of(file("tls.crt", certificate), file("tls.key", key));
    }

    @ParameterizedTest
    @CsvSource({"RSA, BEGIN RSA PRIVATE KEY", "EC, BEGIN EC PRIVATE KEY"})
    void keyInAnOlderFormIsRead(String algorithm, String label) throws Exception {
        TestKey own = TestKey.of(algorithm);
        assertThat(own.olderForm()).contains(label);

        assertThat(read(own.certificate(), own.olderForm())).isEqualTo(own.certified());
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC", "Ed25519"})
    void pkcs8IsReadWithAndWithoutTheLinesAroundIt(String algorithm) throws Exception {
        TestKey own = TestKey.of(algorithm);

        for (String key : List.of(own.pkcs8(), own.pkcs8().replaceAll("-.*-", ""))) {
            assertThat(read(own.certificate(), key).key()).isEqualTo(own.pair().getPrivate());
        }
    }

    @Test
    void oneFileMayHoldCommentsParametersKeyAndChain() throws Exception {
        TestKey own = TestKey.of("EC");
        String all =
                ("\uFEFFBag Attributes: grüße\n-----BEGIN EC PARAMETERS-----\nBgUrgQQAIg==\n-----END EC PARAMETERS-----\n"
                                + own.olderForm() + own.certificate() + "# issuer\n"
                                + TestKey.of("EC").certificate() + "end")
                        .replace("\n", "\r\n");

        assertThat(read(all, all).chain())
                .hasSize(2)
                .startsWith(own.certified().chain().getFirst());
    }

    @Test
    void certificateMayBeDer() throws Exception {
        TestKey own = TestKey.of("EC");

        assertThat(Tls.trusting(new CredentialFile("ca.crt", own.holder().getEncoded())))
                .isEqualTo(own.trusted());
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC", "Ed25519"})
    void keyOfAnotherCertificateIsRefused(String algorithm) throws Exception {
        String certificate = TestKey.of(algorithm).certificate();
        String key = TestKey.of(algorithm).pkcs8();

        assertThatExceptionOfType(CredentialsException.class)
                .isThrownBy(() -> read(certificate, key))
                .withMessage("the key tls.key is not that of the certificate tls.crt");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "hunter2 | has no private key",
                "-----BEGIN EC PRIVATE KEY-----~hunter2~-----END EC PRIVATE KEY----- | has no private key",
                "-----BEGIN ENCRYPTED PRIVATE KEY-----~hunter2 | is encrypted",
                "-----BEGIN EC PRIVATE KEY-----~Proc-Type: 4,ENCRYPTED~hunter2 | is encrypted"
            })
    void wrongKeyIsNamedAndNeverQuoted(String key, String reason) throws Exception {
        String certificate = TestKey.of("EC").certificate();

        assertThatExceptionOfType(CredentialsException.class)
                .isThrownBy(() -> read(certificate, key.replace('~', '\n')))
                .withMessageStartingWith("tls.key " + reason)
                .withMessageNotContaining("hunter2")
                .withNoCause();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "text", "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----"})
    void fileWithoutCertificatesNeverMeansThoseOfTheJdk(String text) {
        assertThatExceptionOfType(CredentialsException.class)
                .isThrownBy(() -> Tls.trusting(file("ca.crt", text)))
                .withMessageStartingWith("ca.crt has ");
    }
}
