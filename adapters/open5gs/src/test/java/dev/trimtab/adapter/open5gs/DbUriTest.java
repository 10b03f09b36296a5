package dev.trimtab.adapter.open5gs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.ServerAddress;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.objects.Translations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DbUriTest {
    @Test
    void firstHostAndTheDatabaseAreTheAddress() {
        DbUri uri = DbUri.parse(
                "mongodb://b,[::1]:27018,a:1/open5gs?replicaSet=rs%2D0&AUTHSOURCE=admin&ssl=true&retryWrites=true&w=majority");

        assertThat(uri.address()).hasToString("mongodb://b/open5gs");
        assertThat(uri.hosts()).extracting(ServerAddress::getPort).containsExactly(27017, 27018, 1);
        assertThat(uri.replicaSet()).contains("rs-0");
        assertThat(uri.authSource()).contains("admin");
        assertThat(uri.tls()).contains(true);
        assertThat(uri.unused().orElseThrow()).contains("retrywrites, w.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mongodb+srv://a/open5gs                     | SRV record
            mongodb://me:hunter2@a,b/open5gs            | credentials
            mongodb://a,b/?replicaSet=main              | HOST:PORT/open5gs
            mongodb://a,,b/open5gs                      | not valid
            mongodb://a,b:99999/open5gs                 | not valid
            mongodb://a,b/open5gs?directConnection=true | only one host
            mongodb://a/open5gs?tlsCAFile=/hunter2      | ca.crt
            mongodb://a/open5gs?tlsInsecure=true        | always verifies
            mongodb://a/open5gs?tls=hunter2             | true or false
            mongodb://a/open5gs?tls=true&ssl=false      | two values
            mongodb://a/open5gs?hunter2                 | NAME=VALUE
            mongodb://a/open5gs?w=1;tls=true            | NAME=VALUE
            mongodb://a/open5gs?authMechanism=PLAIN     | SCRAM-SHA-256
            mongodb://a/open5gs?tls=false               | contradicts
            mongodb://a/open5gs?authSource=other        | contradicts""")
    void refusalNamesTheCauseAndNoValue(String endpoint, String cause) {
        Configuration site = new Enterprise(endpoint)
                .set("/connectivity-service", "{'trimtab-open5gs:open5gs': {'tls': true, 'auth-database': 'admin'}}")
                .configuration();

        assertThatThrownBy(() -> Translations.translate(new Open5gsTranslation(), site.json()))
                .hasMessageContaining(cause)
                .message()
                .doesNotContain("hunter2");
    }
}
