package dev.trimtab.southbound.netconf.profile;

import dev.trimtab.southbound.netconf.data.EditStyle;
import dev.trimtab.southbound.netconf.session.Profile;

/** The server of sysrepo. Seen at version 2.4.5. */
final class Netopeer2 implements Profile {

    @Override
    public String name() {
        return "netopeer2";
    }

    @Override
    public boolean isShownBy(String capability) {
        return capability.startsWith("urn:sysrepo:") || capability.startsWith("http://www.sysrepo.org/");
    }

    /** Until the deadline of a refused commit, others cannot lock. Then netopeer2 undoes their edits. */
    @Override
    public boolean startsTimerAtRefusal() {
        return true;
    }

    /**
     * NACM may let an account write entries that it cannot read. For one that does not exist, the answer is
     * {@code data-missing}. The candidate takes {@code insert}. It keeps the old case of a choice beside a new one, and
     * is then not valid.
     */
    @Override
    public EditStyle style(EditStyle usual) {
        return new EditStyle(
                usual.removal(),
                usual.hidden() == EditStyle.Hidden.NOWHERE ? usual.hidden() : EditStyle.Hidden.EVERYWHERE,
                EditStyle.Move.INSERT,
                true);
    }
}
