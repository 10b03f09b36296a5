package dev.trimtab.plugins;

import dev.trimtab.connections.CertifiedKey;
import dev.trimtab.connections.CredentialsException;
import dev.trimtab.connections.Tls;
import io.grpc.ChannelCredentials;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettySslContextChannelCredentials;
import java.io.IOException;
import java.nio.file.Path;

/**
 * How this server and plugin hosts prove to each other who they are: PEM files.
 *
 * @param authorities those whose certificates plugin hosts must have
 * @param certificate the chain that the server shows
 * @param key its key
 */
public record PluginTls(Path authorities, Path certificate, Path key) {
    /** Reads the files. */
    ChannelCredentials credentials() throws IOException {
        try {
            CertifiedKey own = CertifiedKey.read(certificate, key);
            return NettySslContextChannelCredentials.create(GrpcSslContexts.forClient()
                    .trustManager(Tls.trusting(authorities).trusted())
                    .keyManager(own.key(), own.chain())
                    .build());
        } catch (CredentialsException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
