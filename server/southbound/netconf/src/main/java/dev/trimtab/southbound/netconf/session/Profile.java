package dev.trimtab.southbound.netconf.session;

import dev.trimtab.southbound.netconf.data.EditStyle;
import dev.trimtab.southbound.netconf.xml.XmlElement;
import dev.trimtab.southbound.netconf.xml.XmlReader;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/** The quirks of one kind of device, as hooks for the session, the edit and the reply. The defaults follow RFC 6241. Immutable. Source: ADR 116. */
public interface Profile {
    Profile GENERIC = () -> "netconf-generic";

    /** Returns the value of the setting {@code profile} that selects this profile. */
    String name();

    // The session

    /** Runs after the hellos, and gives the profile for the rest of the session. */
    default Profile begin(NetconfSession session) throws IOException {
        return this;
    }

    /** Whether running is locked too, while the candidate is. */
    default boolean locksBoth() {
        return true;
    }

    /** Whether a commit may follow a validate. */
    default boolean validatesBeforeCommit() {
        return true;
    }

    /** Why a dry run must not have the device validate; empty if it may. */
    default Optional<String> unsafeValidation() {
        return Optional.empty();
    }

    /** Why a confirmed commit cannot be cancelled safely; empty if it can. */
    default Optional<String> unsafeCancel(NetconfSession session) {
        return Optional.empty();
    }

    /** Whether the device is reported to accept the timer of a confirmed commit, and never to take the commit back. */
    default boolean ignoresTimer() {
        return false;
    }

    /** Whether a session with a subscription answers other operations too. */
    default boolean interleaves(NetconfSession session) {
        return session.has("interleave");
    }

    /** Whether a confirmed commit that is refused is known to start the timer. */
    default boolean startsTimerAtRefusal() {
        return false;
    }

    /** Whether the running configuration outlasts a restart only after a {@link #save}. */
    default boolean needsSave(NetconfSession session) {
        return session.has("startup");
    }

    /** Whether a device that needs no {@link #save} is known to keep each commit. RFC 6241 does not demand that. */
    default boolean savesByItself() {
        return false;
    }

    /** Makes the running configuration outlast a restart. */
    default void save(NetconfSession session) throws IOException, RpcException {
        session.run("<copy-config><target><startup/></target><source><running/></source></copy-config>");
    }

    /** Returns a substitute text for a module that must not be downloaded from the device. */
    default Optional<String> standIn(String module) {
        return Optional.empty();
    }

    // The edit

    /** Adapts the style that the capabilities and the settings allow. */
    default EditStyle style(EditStyle usual) {
        return usual;
    }

    /** Why an entry with this key must not be written; empty if it may. */
    default Optional<String> keyFault(String key) {
        return Optional.empty();
    }

    /** The names of the leaves that the device stores hashed or encrypted. */
    default Set<String> hashedLeaves() {
        return Set.of();
    }

    /** Rewrites an operation before it is sent. */
    default String request(String operation) {
        return operation;
    }

    // The reply

    /** Rewrites the text of the reply to an operation before it is parsed. */
    default String repair(String operation, String reply) {
        return reply;
    }

    /** Rewrites the element {@code data} of a reply. */
    default XmlElement data(XmlElement data) {
        return data;
    }

    /** The operation that fetches the rest of a reply; empty if the reply is complete. */
    default Optional<String> nextPage(XmlReader.Message reply) {
        return Optional.empty();
    }

    /** Reads the configuration as text; empty if the vendor's file names no request for it. */
    default Optional<String> text(NetconfSession session) throws IOException, RpcException {
        return Optional.empty();
    }
}
