package dev.trimtab.southbound.netconf.profile;

import dev.trimtab.southbound.netconf.session.NetconfSession;
import dev.trimtab.southbound.netconf.session.Profile;
import dev.trimtab.southbound.netconf.session.RpcException;
import dev.trimtab.southbound.netconf.xml.XmlText;
import java.io.IOException;

/** Cisco's NX-OS. Read in published hellos and in other clients; not seen. */
final class NxOs implements Profile {
    private static final String DEVICE = "http://cisco.com/ns/yang/cisco-nx-os-device";

    @Override
    public String name() {
        return "nx-os";
    }

    @Override
    public boolean isShownBy(String capability) {
        return capability.startsWith(DEVICE);
    }

    @Override
    public boolean needsSave(NetconfSession session) {
        return true;
    }

    /** NX-OS has no startup datastore. */
    @Override
    public void save(NetconfSession session) throws IOException, RpcException {
        session.run(
                XmlText.element("copy_running_config_src", XmlText.attribute("xmlns", DEVICE), "<startup-config/>"));
    }
}
