package dev.trimtab.southbound.netconf.profile;

import dev.trimtab.southbound.netconf.session.NetconfSession;
import dev.trimtab.southbound.netconf.session.Profile;
import dev.trimtab.southbound.netconf.xml.XmlReader;
import dev.trimtab.southbound.netconf.xml.XmlText;
import java.util.Optional;
import java.util.Set;

/** Huawei's VRP. Read in ncclient and in Ansible's modules for CloudEngine; not seen. */
final class Huawei implements Profile {
    private static final String CAPABILITY = "http://www.huawei.com/netconf/capability/";

    @Override
    public String name() {
        return "huawei";
    }

    @Override
    public boolean isShownBy(String capability) {
        return capability.startsWith(CAPABILITY);
    }

    @Override
    public Optional<String> unsafeCancel(NetconfSession session) {
        return session.isBase11() && session.has("confirmed-commit:1.1")
                ? Optional.empty()
                : Optional.of("the device has no cancel-commit, and may not undo one when its session ends");
    }

    @Override
    public Set<String> hashedLeaves() {
        return Set.of("password");
    }

    /** A large reply comes in pages. Each but the last has a {@code set-id}. */
    @Override
    public Optional<String> nextPage(XmlReader.Message reply) {
        return Optional.ofNullable(reply.attributes().get("set-id"))
                .map(id -> XmlText.element(
                        "get-next",
                        XmlText.attribute("xmlns", CAPABILITY + "base/1.0") + XmlText.attribute("set-id", id),
                        ""));
    }
}
