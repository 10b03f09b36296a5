package dev.trimtab.conformance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.channel.ChannelSubsystem;
import org.apache.sshd.client.config.hosts.HostConfigEntryResolver;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.kex.BuiltinDHFactories;
import org.apache.sshd.common.keyprovider.KeyIdentityProvider;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.core.CoreModuleProperties;
import org.apache.sshd.server.ServerBuilder;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.channel.ChannelSession;
import org.apache.sshd.server.command.AbstractCommandSupport;
import org.apache.sshd.server.command.Command;
import org.apache.sshd.server.subsystem.SubsystemFactory;

/**
 * A proxy on loopback in front of netconfd, at which a tenth of the reads and of the answers to writes fail. A read gets an error, or loses
 * its session. A write is carried out, and its session ends before the answer. It passes no notifications on. Thread-safe.
 */
final class FlakyNetconf implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final String END_OF_HELLO = "]]>]]>";
    private static final String END_OF_CHUNKS = "\n##\n";
    private static final Pattern WRITE = Pattern.compile("<(edit-config|commit|cancel-commit)[/>]");

    final AtomicInteger failedReads = new AtomicInteger();
    final AtomicInteger lostAnswers = new AtomicInteger();

    private final SshServer server = SshServer.setUpDefaultServer();
    private final SshClient client = SshClient.setUpDefaultClient();
    private final KeyPair hostKey;
    private final int devicePort;
    private final Random random;

    FlakyNetconf(int devicePort, long seed) throws IOException, GeneralSecurityException {
        this.devicePort = devicePort;
        this.random = new Random(seed);
        KeyPairGenerator keys = KeyPairGenerator.getInstance("EC");
        keys.initialize(256);
        hostKey = keys.generateKeyPair();
        client.setServerKeyVerifier((_, _, _) -> true);
        client.setHostConfigEntryResolver(HostConfigEntryResolver.EMPTY);
        client.setKeyIdentityProvider(KeyIdentityProvider.EMPTY_KEYS_PROVIDER);
        CoreModuleProperties.TCP_NODELAY.set(client, true);
        client.start();
        server.setKeyExchangeFactories(List.of(ServerBuilder.DH2KEX.apply(BuiltinDHFactories.ecdhp256)));
        server.setHost("127.0.0.1");
        server.setKeyPairProvider(KeyPairProvider.wrap(hostKey));
        server.setPasswordAuthenticator((_, password, _) -> password.equals("secret"));
        CoreModuleProperties.TCP_NODELAY.set(server, true);
        server.setSubsystemFactories(List.of(new Subsystem()));
        server.start();
    }

    int port() {
        return server.getPort();
    }

    ObjectNode credentials() {
        return JsonNodeFactory.instance
                .objectNode()
                .put("username", "netconf")
                .put("password", "secret")
                .put("known_hosts", "[127.0.0.1]:" + port() + " " + PublicKeyEntry.toString(hostKey.getPublic()));
    }

    private final class Subsystem implements SubsystemFactory {
        @Override
        public String getName() {
            return "netconf";
        }

        @Override
        public Command createSubsystem(ChannelSession channel) {
            return new AbstractCommandSupport(getName(), null) {
                @Override
                public void run() {
                    try (ClientSession session = client.connect("netconf", "127.0.0.1", devicePort)
                            .verify(PATIENCE)
                            .getSession()) {
                        session.addPasswordIdentity("secret");
                        session.auth().verify(PATIENCE);
                        ChannelSubsystem device = session.createSubsystemChannel("netconf");
                        device.open().verify(PATIENCE);
                        relay(
                                new Side(new BufferedInputStream(getInputStream()), getOutputStream()),
                                new Side(new BufferedInputStream(device.getInvertedOut()), device.getInvertedIn()));
                    } catch (IOException _) {
                        // One of the two has left.
                    } finally {
                        channel.getSession().close(true);
                    }
                }
            };
        }
    }

    private record Side(InputStream in, OutputStream out) {
        String receive(String end) throws IOException {
            var text = new StringBuilder();
            while (text.indexOf(end, text.length() - end.length()) < 0) {
                int next = in.read();
                if (next < 0) {
                    throw new EOFException();
                }
                text.append((char) next);
            }
            return text.toString();
        }

        void send(String message) throws IOException {
            out.write(message.getBytes(ISO_8859_1));
            out.flush();
        }
    }

    private void relay(Side trimtab, Side device) throws IOException {
        trimtab.send(device.receive(END_OF_HELLO));
        device.send(trimtab.receive(END_OF_HELLO));
        while (true) {
            String request = trimtab.receive(END_OF_CHUNKS);
            boolean fails = random.nextInt(10) == 0;
            if (fails && request.contains("<get-config>")) {
                failedReads.incrementAndGet();
                if (random.nextInt(4) == 0) {
                    return;
                }
                trimtab.send(error(request.replaceFirst("(?s).*?message-id=\"(\\d+)\".*", "$1")));
                continue;
            }
            device.send(request);
            String answer = device.receive(END_OF_CHUNKS);
            if (fails && WRITE.matcher(request).find()) {
                lostAnswers.incrementAndGet();
                return;
            }
            trimtab.send(answer);
        }
    }

    private static String error(String id) {
        String reply = """
                <rpc-reply xmlns="urn:ietf:params:xml:ns:netconf:base:1.0" message-id="%s"><rpc-error>\
                <error-tag>operation-failed</error-tag><error-message>not this time</error-message></rpc-error></rpc-reply>""".formatted(id);
        return "\n#" + reply.length() + "\n" + reply + END_OF_CHUNKS;
    }

    @Override
    public void close() throws IOException {
        server.stop(true);
        client.stop();
    }
}
