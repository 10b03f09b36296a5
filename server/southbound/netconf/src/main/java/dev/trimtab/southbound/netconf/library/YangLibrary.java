package dev.trimtab.southbound.netconf.library;

import dev.trimtab.southbound.netconf.session.NetconfSession;
import dev.trimtab.southbound.netconf.session.RpcException;
import dev.trimtab.southbound.netconf.xml.XmlElement;
import dev.trimtab.southbound.netconf.xml.XmlText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists a device's modules: from its YANG library (RFC 8525, or RFC 7895), from its hello (RFC 6020, section 5.6.4), and, if it has no library, from its list of schemas (RFC 6022, section 2.1.3). */
public final class YangLibrary {
    private static final String NAMESPACE = XmlText.attribute("xmlns", "urn:ietf:params:xml:ns:yang:ietf-yang-library");

    private YangLibrary() {}

    public static List<DeviceModule> modules(NetconfSession session) throws IOException, RpcException {
        List<DeviceModule> modules = new ArrayList<>();
        if (session.has("yang-library:1.1")) {
            for (XmlElement set :
                    session.get(XmlText.element("yang-library", NAMESPACE, "")).all("yang-library", "module-set")) {
                set.all("module").forEach(module -> add(module, true, modules));
                set.all("import-only-module").forEach(module -> add(module, false, modules));
            }
        }
        if (modules.isEmpty() && session.has("yang-library")) {
            session.get(XmlText.element("modules-state", NAMESPACE, ""))
                    .all("modules-state", "module")
                    .forEach(module ->
                            add(module, !module.textAt("conformance-type").equals("import"), modules));
        }
        boolean hasLibrary = !modules.isEmpty();
        Set<String> names = modules.stream().map(DeviceModule::name).collect(Collectors.toCollection(HashSet::new));
        for (String capability : session.capabilities()) {
            parameter(capability, "module").stream()
                    .filter(names::add)
                    .forEach(name -> modules.add(new DeviceModule(
                            name,
                            String.join("", parameter(capability, "revision")),
                            capability.replaceFirst("\\?.*", ""),
                            true,
                            parameter(capability, "features"),
                            parameter(capability, "deviations"))));
        }
        modules.replaceAll(module -> module.deviations().isEmpty() ? withDeviationsOfHello(module, session) : module);
        session.capabilities().stream()
                .flatMap(capability -> parameter(capability, "deviations").stream())
                .filter(names::add)
                .forEach(name -> modules.add(DeviceModule.named(name, true)));
        if (!hasLibrary && session.capabilities().stream().anyMatch(one -> one.startsWith(XmlText.MONITORING))) {
            schemas(session).stream().filter(schema -> names.add(schema.name())).forEach(modules::add);
        }
        return modules;
    }

    private static DeviceModule withDeviationsOfHello(DeviceModule module, NetconfSession session) {
        List<String> deviations = session.capabilities().stream()
                .filter(capability -> capability.contains("deviations=")
                        && parameter(capability, "module").contains(module.name()))
                .flatMap(capability -> parameter(capability, "deviations").stream())
                .toList();
        return new DeviceModule(
                module.name(),
                module.revision(),
                module.namespace(),
                module.isImplemented(),
                module.features(),
                deviations);
    }

    /** Changes whenever the device's modules do; empty if it has no library. */
    public static String contentId(NetconfSession session) throws IOException, RpcException {
        boolean isNew = session.has("yang-library:1.1");
        String top = isNew ? "yang-library" : "modules-state";
        String id = isNew ? "content-id" : "module-set-id";
        return session.has("yang-library")
                ? session.get(XmlText.element(top, NAMESPACE, "<" + id + "/>")).textAt(top, id)
                : "";
    }

    /** The newest revisions first. The list does not say what is implemented, nor which features are. */
    private static List<DeviceModule> schemas(NetconfSession session) throws IOException {
        try {
            return session
                    .get(XmlText.element("netconf-state", XmlText.attribute("xmlns", XmlText.MONITORING), "<schemas/>"))
                    .all("netconf-state", "schemas", "schema")
                    .stream()
                    .filter(schema -> schema.textAt("format").matches("(.*:)?yang"))
                    .map(schema -> new DeviceModule(
                            schema.textAt("identifier"),
                            schema.textAt("version"),
                            schema.textAt("namespace"),
                            true,
                            null,
                            List.of()))
                    .sorted(Comparator.comparing(DeviceModule::revision).reversed())
                    .toList();
        } catch (RpcException _) {
            return List.of(); // the hello's modules are still known
        }
    }

    private static void add(XmlElement module, boolean isImplemented, List<DeviceModule> modules) {
        modules.add(new DeviceModule(
                module.textAt("name"),
                module.textAt("revision"),
                module.textAt("namespace"),
                isImplemented,
                module.all("feature").stream().map(XmlElement::textAt).toList(),
                module.all("deviation").stream()
                        .map(one -> one.children().isEmpty() ? one.textAt() : one.textAt("name"))
                        .toList()));
        module.all("submodule").forEach(part -> add(part, false, modules));
    }

    private static List<String> parameter(String capability, String name) {
        return Stream.of(capability.split("[?&]", -1))
                .filter(part -> part.startsWith(name + "="))
                .flatMap(part -> Stream.of(part.substring(name.length() + 1).split(",", -1)))
                .map(String::strip)
                .filter(value -> !value.isEmpty())
                .toList();
    }
}
