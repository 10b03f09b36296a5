package dev.trimtab.southbound.netconf.xml;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An element of a reply.
 *
 * @param text empty if it has children
 * @param isDamaged whether the text has U+FFFD in place of something that is no character of XML
 * @param attributes by their names as written, with any prefix
 */
public record XmlElement(
        String namespace,
        String name,
        String text,
        boolean isDamaged,
        List<XmlElement> children,
        Scope scope,
        Map<String, String> attributes) {
    private static final Comparator<XmlElement> BY_NAME =
            Comparator.comparing(XmlElement::name).thenComparing(XmlElement::namespace);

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

    /** Itself and all its descendants, in the order of the document. */
    public Stream<XmlElement> everything() {
        return Stream.concat(Stream.of(this), children.stream().flatMap(XmlElement::everything));
    }

    /** Whether both have the same text and descendants. Only the order of siblings with the same name counts. */
    public boolean hasContentOf(XmlElement other) {
        List<XmlElement> own = sorted();
        List<XmlElement> others = other.sorted();
        return text.equals(other.text)
                && own.size() == others.size()
                && IntStream.range(0, own.size()).allMatch(i -> own.get(i).isLike(others.get(i)));
    }

    private boolean isLike(XmlElement other) {
        return BY_NAME.compare(this, other) == 0 && attributes.equals(other.attributes) && hasContentOf(other);
    }

    private List<XmlElement> sorted() {
        return children.stream().sorted(BY_NAME).toList();
    }

    /** Returns this element with another namespace and other children. */
    public XmlElement with(String otherNamespace, List<XmlElement> otherChildren) {
        return new XmlElement(otherNamespace, name, text, isDamaged, otherChildren, scope, attributes);
    }

    /** Returns this element with damaged texts taken as they are, and without attributes. */
    public XmlElement asShown() {
        return new XmlElement(
                namespace,
                name,
                text,
                false,
                children.stream().map(XmlElement::asShown).toList(),
                scope,
                Map.of());
    }

    /** Returns the first of some elements, with the children of all. */
    public static XmlElement join(List<XmlElement> parts) {
        XmlElement first = parts.getFirst();
        return first.with(
                first.namespace,
                parts.stream().flatMap(part -> part.children.stream()).toList());
    }
}
