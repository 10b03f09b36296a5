package dev.trimtab.model.secret;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecogniserTest {
    private static boolean isSecret(String path, String type, String description, boolean isKey) {
        return new SecretLeafNames().isSecret(List.of(("lab/" + path).split("/")), List.of(type), description, isKey);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "radius/password",
                "user/pwd",
                "if/authKey",
                "ospf/md5keyNew",
                "cloud/api_token",
                "SNMP_USER/AUTH_PASSWORD",
                "user/hashedauthpwd",
                "smtp/passWord",
                "tacacs-server/key",
                "tls/profile/key",
                "ntp-key/config/key-value",
                "password/encrypted",
                "secret/seven",
                "wlan/wpa2-psk",
                "macsec/cak",
                "snmp/community",
                "snmp/host/commName",
                "snmp/community/config/name",
                "vrrp/authText",
                "card/opc",
                "app/key",
                "app/community"
            })
    void nameMakesALeafSecret(String path) {
        assertThat(isSecret(path, "string", "", false)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "isis/key-chain",
                "isis/authKeychain",
                "keychain/name",
                "user/password-policy-name",
                "tls/key-file",
                "bgp/community",
                "route-map/set/community",
                "user/ssh-key",
                "authorized-key/key-data",
                "host/public-key",
                "auth/key-id",
                "db/existing-secret",
                "link/bypass",
                "ospf/passive",
                "tunnel/gre-key",
                "port/description",
                "qos/token-bucket",
                "sensor/compass"
            })
    void nameThatOnlyRefersToASecretIsNone(String path) {
        assertThat(isSecret(path, "string", "The name of the secret key", false))
                .isFalse();
    }

    @Test
    void typeOrDescriptionMakesALeafSecret() {
        assertThat(isSecret("peer/local", "Type6-password", "", false)).isTrue();
        assertThat(isSecret("peer/chap", "encrypted-leaf", "", false)).isTrue();
        assertThat(isSecret("ldp/line", "string", "The UNENCRYPTED (cleartext) password of the peer", false))
                .isTrue();
        assertThat(isSecret("ldp/peers", "string", "Peers for which a password is required", false))
                .isFalse();
    }

    @Test
    void keyOfAListIsSecretOnlyIfThatIsSure() {
        assertThat(isSecret("snmp/community/name", "string", "", true)).isTrue();
        assertThat(isSecret("label/key", "string", "", true)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-----BEGIN EC PRIVATE KEY-----\nMHcCAQEEIhushhushhushhushhush\n-----END EC PRIVATE KEY-----",
                "-----BEGIN RSA PRIVATE KEY-----\\nProc-Type: 4,ENCRYPTED\\n\\nMIIEhushhushhushhushhush\\n",
                "LS0tLS1CRUdJTiBQUklWQVRFIEtFWS0tLS0thush",
                "username ann secret 5 $1$salt$hushhush",
                "$6$salt$hush",
                "$2y$10$hushhushhush",
                "$9$hush-Ygo/aZ",
                "$aes1$AWhush=$hush",
                "{SSHA}hushhushhush",
                "%^%#hushhushhush%^%#",
                "hushhushhushhushhushhush== hash2",
                "postgres://app:hush@db/app",
                "redis://:hush/1@cache",
                "https://ann:h@hush@example.org/a",
                "jdbc:mysql://db/app?user=app&password=hush"
            })
    void formMakesAValueSecret(String value) {
        assertThat(SecretForms.areIn(value)).isTrue();
        assertThat(SecretForms.areIn("{\"text\":\"first line\\n" + value.replace("\n", "\\n") + "\"}"))
                .isTrue();
        assertThat(SecretForms.masked("it refuses '" + value + "'"))
                .contains(SecretForms.MASK)
                .doesNotContain("hush");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-----BEGIN CERTIFICATE-----\nMIIBAAAAAAAAAAAAAAAAAAAAAAAA",
                "Paste the text after -----BEGIN PRIVATE KEY----- here",
                "costs $5 or $6 a month",
                "^(a|b)$1$2",
                "$0$<clear text password>",
                "$0$.*|$1$[a-zA-Z0-9./]{1,8}$[a-zA-Z0-9./]{22}",
                "git@example.org:ops/edge.git",
                "ssh://git@example.org:22/edge.git",
                "oci://registry.example.org:5000/app@sha256:0123",
                "http://[2001:db8::1]:8080/a@b",
                "see https://example.org:8443, or ask ann@example.org",
                "postgres://app:${PASSWORD}@db/app",
                "postgres://app:(secret)@db/app"
            })
    void lookAlikeValueIsNone(String value) {
        assertThat(SecretForms.areIn(value)).isFalse();
    }

    private static boolean isInDocument(String setting) {
        String[] parts = setting.split(" = ", 2);
        return SecretDocuments.areIn(List.of(parts[0].split(" ")), parts[1]);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ldap bindpw = x",
                "auth erlangCookie = x",
                "routing_key = e93facc04764012d7bfb002500d5d1a6",
                "slack_api_url = https://hooks.slack.com/services/T0/B0/x",
                "headers Authorization = Bearer x",
                "extraArgs = --password=x",
                "extraEnv = DB_PASSWORD=x",
                "dsn = host=db user=a password=x",
                "dsn = root:x@tcp(db:3306)/app",
                "configuration = requirepass x",
                "secret stringData foo = x",
                "oauth clientSecret = my-secret",
                "AUTH_SECRET = Zm9vYmFy0123456789abc"
            })
    void valueOfAChartIsSecret(String setting) {
        assertThat(isInDocument(setting)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tls key = /support/TLS/amf.key",
                "nginx.ingress.kubernetes.io/auth-secret = basic-auth",
                "tls certificatesSecret = my-tls",
                "tls secret = my-tls",
                "dhParamSecret = a",
                "password = $PG_PASSWORD",
                "password = vault:secret/data/app#pw",
                "proxy-pass = http://a.svc:80",
                "checksum/secret = 0123456789abcdef0123",
                "num_tokens = 256",
                "args = --password-file=/run/pw",
                "motd = Password: ask the help desk",
                "authorization = rbac"
            })
    void valueOfAChartIsNone(String setting) {
        assertThat(isInDocument(setting)).isFalse();
    }

    @Test
    void documentHasSecretsByNameByFormAndInAnEmbeddedFile() {
        var values = Map.of(
                "auth",
                Map.of("existingSecret", "db", "secretKeys", Map.of("userPasswordKey", "pw"), "tlsSecret", "web"),
                "secretKeyPassword",
                "admin-password",
                "bearerTokenSecret",
                Map.of("name", "a", "key", "token"),
                "tls",
                Map.of("key", "/etc/tls/tls.key"),
                "nodeSelector",
                Map.of("key", "edge"),
                "minio",
                Map.of("secretKey", "x"),
                "secrets",
                Map.of("provider", "vault", "jwt", "Zm9vYmFy0123456789abc"),
                "ini",
                "[db]\nhost = db\npassword = x\n");

        assertThat(SecretDocuments.in(List.of(), values))
                .filteredOn(SecretDocuments.Found::isSure)
                .extracting(SecretDocuments.Found::path)
                .containsExactlyInAnyOrder("minio.secretKey", "secrets.jwt", "ini.password");
    }
}
