package dev.trimtab.southbound.netconf.xml;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Writes XML with one element in each line, so that two replies can be compared line by line. */
public final class XmlLines {
    private XmlLines() {}

    public static String of(XmlElement root) {
        var out = new StringBuilder();
        write(root, Map.of(), "", out);
        return out.toString();
    }

    /** @param outer the namespaces that are declared around the element, by their prefixes */
    private static void write(XmlElement element, Map<String, String> outer, String indent, StringBuilder out) {
        Map<String, String> namespaces = new TreeMap<>();
        declare(element.scope(), namespaces);
        namespaces.put("", element.namespace());
        var attributes = new StringBuilder();
        namespaces.forEach((prefix, namespace) -> {
            if (!namespace.equals(outer.getOrDefault(prefix, ""))) {
                attributes.append(XmlText.attribute(prefix.isEmpty() ? "xmlns" : "xmlns:" + prefix, namespace));
            }
        });
        new TreeMap<>(element.attributes()).forEach((name, value) -> attributes.append(XmlText.attribute(name, value)));
        out.append(indent);
        if (element.children().isEmpty()) {
            out.append(XmlText.element(element.name(), attributes.toString(), XmlText.escape(element.text())));
        } else {
            out.append('<').append(element.name()).append(attributes).append(">\n");
            element.children().forEach(child -> write(child, namespaces, indent + "  ", out));
            out.append(indent).append("</").append(element.name()).append('>');
        }
        out.append('\n');
    }

    private static void declare(XmlElement.@Nullable Scope scope, Map<String, String> namespaces) {
        if (scope != null) {
            declare(scope.outer(), namespaces);
            namespaces.putAll(scope.declared());
        }
    }
}
