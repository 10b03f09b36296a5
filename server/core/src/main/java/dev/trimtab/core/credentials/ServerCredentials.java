package dev.trimtab.core.credentials;

import dev.trimtab.connections.CredentialSource;
import dev.trimtab.connections.Credentials;
import dev.trimtab.connections.CredentialsException;
import dev.trimtab.core.target.Targets;
import java.nio.file.Path;

/** The credentials of a server: its folders, and those in the store. A folder wins, and the files of the two are never mixed. Thread-safe. */
public final class ServerCredentials implements CredentialSource {
    private final Path folders;
    private final Targets targets;

    /** Reads nothing yet; {@code folders} has a folder for each name. */
    public ServerCredentials(Path folders, Targets targets) {
        this.folders = folders;
        this.targets = targets;
    }

    /** Stored ones are as they are now, and stay so: their CA certificate and their secrets belong together. */
    @Override
    public Credentials named(String name) {
        if (Credentials.hasFolder(folders, name)) {
            return Credentials.in(folders.resolve(name));
        }
        return CredentialList.committed(targets)
                .text(name)
                .map(text -> Credentials.of(name, CredentialList.files(text)))
                .orElseThrow(() -> new CredentialsException("the server's folder of credentials has no folder '" + name
                        + "', and none of that name are stored"));
    }

    @Override
    public Path folder(String name) {
        if (!Credentials.hasFolder(folders, name)) {
            throw named(name).problem("they are in the store, and this adapter reads only folders");
        }
        return folders.resolve(name);
    }
}
