package dev.trimtab.southbound.netconf.profile;

import dev.trimtab.southbound.netconf.session.Profile;
import java.util.Set;

/** Nokia's SR OS. Read in its manual and in ncclient; not seen. */
final class SrOs implements Profile {

    @Override
    public String name() {
        return "sr-os";
    }

    @Override
    public boolean isShownBy(String capability) {
        return capability.startsWith("urn:nokia.com:sros:ns:yang:sr");
    }

    /** While either datastore is locked, nobody gets the other, not even the same session. */
    @Override
    public boolean locksBoth() {
        return false;
    }

    @Override
    public Set<String> hashedLeaves() {
        return Set.of("password", "secret", "authentication-key");
    }
}
