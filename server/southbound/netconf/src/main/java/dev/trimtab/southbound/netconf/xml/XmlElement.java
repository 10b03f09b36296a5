package dev.trimtab.southbound.netconf.xml;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An element of a reply.
 *
 * @param text empty if it has children
 */
public record XmlElement(String namespace, String name, String text, List<XmlElement> children, Scope scope) {
    /** The namespaces that an element declares, by their prefixes. */
    public record Scope(
            Map<String, String> declared, @Nullable Scope outer) {
        public Optional<String> namespace(String prefix) {
            return Optional.ofNullable(declared.get(prefix))
                    .or(() -> outer == null ? Optional.empty() : outer.namespace(prefix));
        }
    }

    /** The descendants at a path of names, in any namespace: devices differ about that of the envelope. */
    public List<XmlElement> all(String... names) {
        Stream<XmlElement> found = Stream.of(this);
        for (String step : names) {
            found = found.flatMap(one -> one.children.stream()).filter(child -> child.name.equals(step));
        }
        return found.toList();
    }

    /** The stripped text of the first of {@link #all}; empty if there is none. */
    public String textAt(String... names) {
        return all(names).stream().findFirst().map(one -> one.text.strip()).orElse("");
    }
}
