package dev.trimtab.southbound.netconf.session;

import java.security.PublicKey;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.PublicKeyEntry;

/**
 * The key that a host has shown.
 *
 * @param fingerprint as {@code ssh-keygen -l} prints it
 * @param line that pins it in {@code known_hosts}
 */
public record HostKey(String type, String fingerprint, String line) {
    static HostKey of(String host, PublicKey key) {
        return new HostKey(
                KeyUtils.getKeyType(key), KeyUtils.getFingerPrint(key), host + " " + PublicKeyEntry.toString(key));
    }
}
