package dev.trimtab.southbound.netconf.session;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.sshd.client.ClientFactoryManager;
import org.apache.sshd.client.session.ClientSessionImpl;
import org.apache.sshd.client.session.SessionFactory;
import org.apache.sshd.common.io.IoSession;
import org.apache.sshd.common.util.buffer.Buffer;
import org.jspecify.annotations.Nullable;

/** Skips the lines before a device's SSH version. Junos sends its host key in one, and the library refuses lines over 256 bytes. */
final class PreambleSession extends ClientSessionImpl {
    private static final int PREAMBLE_BYTES_MAX = 16 << 10;

    /** Makes such sessions. */
    static final class Factory extends SessionFactory {
        Factory(ClientFactoryManager client) {
            super(client);
        }

        @Override
        protected ClientSessionImpl doCreateSession(IoSession connection) throws Exception {
            return new PreambleSession(getClient(), connection);
        }
    }

    private PreambleSession(ClientFactoryManager client, IoSession connection) throws Exception {
        super(client, connection);
    }

    /** Returns null until the device's SSH version has arrived. */
    @Override
    protected @Nullable List<String> doReadIdentification(Buffer buffer, boolean isServer) throws Exception {
        int version = ("\n"
                        + new String(buffer.array(), buffer.rpos(), buffer.available(), StandardCharsets.ISO_8859_1))
                .indexOf("\nSSH-");
        if (version < 0) {
            if (buffer.available() > PREAMBLE_BYTES_MAX) {
                throw new IOException("it sends more than " + PREAMBLE_BYTES_MAX + " bytes without an SSH version");
            }
            return null;
        }
        buffer.rpos(buffer.rpos() + version);
        return super.doReadIdentification(buffer, isServer);
    }
}
