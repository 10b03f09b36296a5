package dev.trimtab.southbound.netconf.session;

import dev.trimtab.connections.Credentials;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.List;
import org.apache.sshd.client.config.hosts.KnownHostEntry;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.PublicKeyEntryResolver;

/** The keys that the file {@code known_hosts} of some credentials pins for one host. */
record KnownHosts(List<PublicKey> keys) {
    static KnownHosts of(Credentials credentials, String address, int port) {
        List<PublicKey> pinned = new ArrayList<>();
        List<PublicKey> revoked = new ArrayList<>();
        try {
            for (String line : credentials.text("known_hosts").lines().toList()) {
                KnownHostEntry entry = KnownHostEntry.parseKnownHostEntry(line);
                if (entry == null) {
                    continue;
                }
                boolean isRevoked = "revoked".equals(entry.getMarker());
                if (isRevoked || (entry.getMarker() == null && entry.isHostMatch(address, port))) {
                    (isRevoked ? revoked : pinned)
                            .add(entry.getKeyEntry().resolvePublicKey(null, PublicKeyEntryResolver.FAILING));
                }
            }
        } catch (IOException | GeneralSecurityException | IllegalArgumentException _) {
            throw credentials.problem("known_hosts has a line that is not a host with its key");
        }
        pinned.removeIf(new KnownHosts(revoked)::has);
        return new KnownHosts(pinned);
    }

    boolean has(PublicKey key) {
        return keys.stream().anyMatch(one -> KeyUtils.compareKeys(one, key));
    }

    /** Whether one of the keys signs with this algorithm. */
    boolean signsWith(String algorithm) {
        return keys.stream().anyMatch(key -> KeyUtils.getKeyType(key).equals(KeyUtils.getCanonicalKeyType(algorithm)));
    }
}
