package dev.trimtab.southbound.netconf.profile;

import dev.trimtab.southbound.netconf.session.NetconfSession;
import dev.trimtab.southbound.netconf.session.Profile;
import dev.trimtab.southbound.netconf.session.RpcException;
import dev.trimtab.southbound.netconf.xml.XmlElement;
import dev.trimtab.southbound.netconf.xml.XmlText;
import java.io.IOException;
import java.util.Set;

/** Cisco's IOS XE. Read in ncclient; not seen. */
final class IosXe implements Profile {
    private static final String CISCO_IA = "http://cisco.com/yang/cisco-ia";

    @Override
    public String name() {
        return "ios-xe";
    }

    @Override
    public boolean isShownBy(String capability) {
        return capability.startsWith(CISCO_IA);
    }

    @Override
    public boolean needsSave(NetconfSession session) {
        return true;
    }

    /** IOS XE has no startup datastore. Its own RPC answers with a sentence. */
    @Override
    public void save(NetconfSession session) throws IOException, RpcException {
        XmlElement reply = session.call(XmlText.element("save-config", XmlText.attribute("xmlns", CISCO_IA), ""));
        String result = reply.textAt("result");
        if (reply.all("ok").isEmpty() && !result.endsWith(" successful")) {
            throw RpcException.notUnderstood("save-config has the result '" + result + "'");
        }
    }

    @Override
    public Set<String> hashedLeaves() {
        return Set.of("password", "secret");
    }
}
