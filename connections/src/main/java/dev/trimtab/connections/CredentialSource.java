package dev.trimtab.connections;

import java.nio.file.Path;

/** Where credentials are kept. */
public interface CredentialSource {
    CredentialSource NONE = _ -> {
        throw new CredentialsException("this server has no folder of credentials");
    };

    /**
     * Finds credentials.
     *
     * @throws CredentialsException if there are none of that name
     */
    Credentials named(String name);

    /** As {@link #named}, for calls that follow each other closely. The files of a folder may be half a second old. */
    default Credentials recent(String name) {
        return named(name);
    }

    /**
     * The folder of credentials, for code that reads the files itself.
     *
     * @throws CredentialsException if they are not in a folder
     */
    default Path folder(String name) {
        throw named(name).problem("they are in no folder");
    }

    /** The folders directly below {@code root}. */
    static CredentialSource below(Path root) {
        return new CredentialSource() {
            @Override
            public Credentials named(String name) {
                return Credentials.in(folder(name));
            }

            @Override
            public Path folder(String name) {
                return Credentials.folder(root, name);
            }
        };
    }
}
