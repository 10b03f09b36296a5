package dev.trimtab.access.identity;

import java.util.List;
import java.util.stream.Stream;

/** A verifier whose credentials can be listed and ended. It checks no rights. */
public interface SessionSource extends CredentialVerifier {
    /**
     * Those that are good now.
     *
     * @param used the sessions of all kinds that are known to have been used, for a source that stores none
     */
    Stream<Session> sessions(List<Session> used);

    /** Ends one of its own. */
    void end(Session session);

    /** Ends those of a user that no list has. */
    default void endUnlisted(String user) {}

    /** The signing key was changed at once. Ends the sessions that do not depend on it. */
    default void endAll() {}
}
