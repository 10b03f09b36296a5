package dev.trimtab.southbound.netconf.profile;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.trimtab.southbound.netconf.data.EditStyle;
import dev.trimtab.southbound.netconf.session.NetconfSession;
import dev.trimtab.southbound.netconf.session.Profile;
import java.time.Duration;
import java.util.Optional;

/** The server of yuma123. Seen at version 2.13. */
final class Netconfd implements Profile {
    private static final Duration AFTER_HELLO = Duration.ofMillis(100);
    private static final String IETF_NETCONF = """
        module ietf-netconf {
          namespace "urn:ietf:params:xml:ns:netconf:base:1.0";
          prefix nc;
          description "The parts of RFC 6241's module to which other modules refer.";
          revision 2011-06-01;
          typedef session-id-type { type uint32 { range "1..max"; } }
          typedef session-id-or-zero-type { type uint32; }
          typedef edit-operation-type { type enumeration { enum merge; enum replace; enum create; enum delete; enum remove; } }
          rpc get { input { anyxml filter; } }
          rpc get-config { input { anyxml filter; } }
          rpc copy-config { input { container target; } }
        }
        """;

    @Override
    public String name() {
        return "netconfd";
    }

    @Override
    public boolean savesByItself() {
        return true;
    }

    @Override
    public boolean isShownBy(String capability) {
        return capability.contains("module=yuma");
    }

    /** netconfd does not answer an RPC that it reads together with the hello, and NETCONF has no sign that a hello was read. */
    @Override
    public Profile begin(NetconfSession session) {
        Uninterruptibles.sleepUninterruptibly(AFTER_HELLO);
        return this;
    }

    /** netconfd cannot undo a confirmed commit past the lock on running. */
    @Override
    public boolean locksBoth() {
        return false;
    }

    /** After a validate, it answers a commit with ok and changes nothing. Its commit validates by itself. */
    @Override
    public boolean validatesBeforeCommit() {
        return false;
    }

    /** Asking for this one corrupts its memory. */
    @Override
    public Optional<String> standIn(String module) {
        return module.equals("ietf-netconf") ? Optional.of(IETF_NETCONF) : Optional.empty();
    }

    /**
     * netconfd creates a leaf that it is told to remove from a missing container, and ignores {@code insert} on an entry
     * that it has. Its commit merges the top nodes one by one, and answers "duplicate entry" for a value that was
     * removed and added there.
     */
    @Override
    public EditStyle style(EditStyle usual) {
        EditStyle.Move move =
                usual.move() == EditStyle.Move.TWO_EDITS ? EditStyle.Move.TWO_EDITS_BELOW_TOP : EditStyle.Move.ONE_EDIT;
        return new EditStyle(usual.removal(), EditStyle.Hidden.NOWHERE, move);
    }

    @Override
    public Optional<String> keyFault(String key) {
        if (!key.equals(key.strip())) {
            return Optional.of("netconfd strips blanks from a key, and would change another entry");
        }
        return key.contains("'") && key.contains("\"")
                ? Optional.of("a key with both kinds of quotes crashes netconfd")
                : Optional.empty();
    }
}
