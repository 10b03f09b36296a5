package dev.trimtab.southbound.netconf.profile;

import dev.trimtab.southbound.netconf.session.Profile;
import java.util.Set;

/**
 * Cisco's IOS XR. Read in ncclient and scrapli_netconf; not seen. Its control characters in values, and its candidate for each session, need
 * no hook: all devices get the same care.
 */
final class IosXr implements Profile {

    @Override
    public String name() {
        return "ios-xr";
    }

    @Override
    public boolean savesByItself() {
        return true;
    }

    @Override
    public boolean isShownBy(String capability) {
        return capability.startsWith("http://cisco.com/ns/yang/Cisco-IOS-XR-");
    }

    @Override
    public Set<String> hashedLeaves() {
        return Set.of("password", "secret");
    }
}
