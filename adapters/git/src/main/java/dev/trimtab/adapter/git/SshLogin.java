package dev.trimtab.adapter.git;

import dev.trimtab.connections.Credentials;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.stream.Stream;
import org.apache.sshd.common.NamedResource;
import org.apache.sshd.common.util.security.SecurityUtils;
import org.eclipse.jgit.transport.sshd.SshdSessionFactory;
import org.eclipse.jgit.transport.sshd.SshdSessionFactoryBuilder;

/**
 * SSH with {@code ssh-privatekey} and {@code known_hosts}, and nothing of the user's own setup. The key stays in memory. The client reads
 * the hosts only from a file, so they get a temporary one; a host that it does not have is refused.
 */
final class SshLogin implements AutoCloseable {
    private static final String KEY = "ssh-privatekey";
    private static final String HOSTS = "known_hosts";

    private static final String CONFIG = "config";
    /** The library's first choice, sntrup761, costs up to a second for each session. */
    private static final String PREFERENCES = "KexAlgorithms ^mlkem768x25519-sha256,curve25519-sha256\n";

    private final Path folder;
    private final SshdSessionFactory sessions;

    SshLogin(Credentials credentials) throws IOException {
        Iterable<KeyPair> keys = keys(credentials);
        byte[] hosts = credentials.require(HOSTS).bytes();
        this.folder = Files.createTempDirectory("trimtab-ssh-");
        try {
            Files.write(folder.resolve(HOSTS), hosts);
            Files.writeString(folder.resolve(CONFIG), PREFERENCES);
        } catch (IOException e) {
            delete();
            throw e;
        }
        this.sessions = new SshdSessionFactoryBuilder()
                .setHomeDirectory(folder.toFile())
                .setSshDirectory(folder.toFile())
                .setConnectorFactory(null)
                .setPreferredAuthentications("publickey")
                .setDefaultKeysProvider(_ -> keys)
                .build(null);
    }

    private static Iterable<KeyPair> keys(Credentials credentials) {
        var text = new ByteArrayInputStream(credentials.require(KEY).bytes());
        try {
            Iterable<KeyPair> keys = SecurityUtils.loadKeyPairIdentities(null, NamedResource.ofName(KEY), text, null);
            if (keys != null) {
                return keys;
            }
        } catch (IOException | GeneralSecurityException | RuntimeException _) {
            // Told below: the parser's message may quote the key.
        }
        throw credentials.problem(KEY + " is no private key without a passphrase");
    }

    SshdSessionFactory sessions() {
        return sessions;
    }

    @Override
    public void close() {
        sessions.close();
        delete();
    }

    private void delete() {
        Stream.of(folder.resolve(HOSTS), folder.resolve(CONFIG), folder).forEach(file -> {
            var _ = file.toFile().delete();
        });
    }
}
