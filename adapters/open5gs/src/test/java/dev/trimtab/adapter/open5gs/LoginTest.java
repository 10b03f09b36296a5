package dev.trimtab.adapter.open5gs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.model.TargetId;
import io.grpc.netty.shaded.io.netty.handler.ssl.util.SelfSignedCertificate;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation") // Netty warns of its certificates, which are good for tests only
class LoginTest extends DatabaseFixture {
    @Test
    void changeWaitsWithTheCauseUntilTlsAndTheLoginAreRight() throws Exception {
        var server = new SelfSignedCertificate("localhost");
        Path pem = Files.writeString(
                folder.resolve("server.pem"),
                Files.readString(server.certificate().toPath())
                        + Files.readString(server.privateKey().toPath()));
        mongo.database("admin")
                .runCommand(BsonDocument.parse(
                        "{createUser: 'trimtab', pwd: 'right', roles: [{role: 'readWrite', db: '%s'}]}"
                                .formatted(database)));
        mongo.database("admin")
                .runCommand(BsonDocument.parse(
                        "{createUser: 'reader', pwd: 'right', roles: [{role: 'read', db: '%s'}]}".formatted(database)));
        acme.addCard(1)
                .set(
                        "/connectivity-service/core-5g",
                        "{'endpoint': '%s'}".formatted(mongo.endpoint(database).replace("127.0.0.1", "localhost")));
        mongo.stop();
        assertWaits("does not answer: Connection refused");

        mongo.start(
                "--auth",
                "--tlsMode=requireTLS",
                "--tlsCertificateKeyFile=" + pem,
                "--tlsCAFile=" + server.certificate(),
                "--tlsAllowConnectionsWithoutCertificates");
        assertWaits("check the setting tls");

        acme.set("/connectivity-service", "{'trimtab-open5gs:open5gs': {'tls': true}}");
        assertWaits("does not answer over TLS: unable to find valid certification path");

        Path credentials = Files.createDirectories(folder.resolve("credentials/lab"));
        Files.copy(server.certificate().toPath(), credentials.resolve("ca.crt"));
        acme.set(
                "/connectivity-service",
                "{'trimtab-open5gs:open5gs': {'credentials': 'lab', 'auth-database': 'admin'}}");
        assertWaits("wants a login");

        Files.writeString(credentials.resolve("username"), "reader");
        Files.writeString(credentials.resolve("password"), "wrong");
        assertWaits("refuses the login of the user 'reader'");

        Files.writeString(credentials.resolve("password"), "right");
        assertWaits("needs the role readWrite");

        Files.writeString(credentials.resolve("username"), "trimtab");
        apply();
        assertThat(drift()).isEmpty();

        acme.set("/connectivity-service", "{'trimtab-open5gs:open5gs': {'credentials': 'lab'}}")
                .set(
                        "/connectivity-service/core-5g",
                        "{'endpoint': '%s?authSource=admin&tls=true&authMechanism=SCRAM-SHA-1'}"
                                .formatted(acme.json().findPath("endpoint").asText()));
        apply();
        assertThat(drift()).isEmpty();

        Enterprise neighbour = new Enterprise(acme.at("/connectivity-service/core-5g")
                        .path("endpoint")
                        .asText())
                .addCard(2);
        assertThatThrownBy(() -> adapter.apply(new TargetId("other"), neighbour.configuration()))
                .as("it has no login of its own")
                .isInstanceOf(BackendUnavailableException.class);

        context.forbid("lab");
        assertThatThrownBy(this::drift)
                .isInstanceOf(BackendRefusedException.class)
                .hasMessageContaining("lab");
    }

    /** The driver may still remember the failure before. */
    private void assertWaits(String cause) {
        await().untilAsserted(() -> assertThatThrownBy(this::apply)
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContaining(cause)
                .message()
                .doesNotContainIgnoringCase("465b5ce8"));
    }
}
