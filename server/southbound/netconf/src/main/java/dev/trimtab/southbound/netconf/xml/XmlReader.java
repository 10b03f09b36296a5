package dev.trimtab.southbound.netconf.xml;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.MissingResourceException;
import java.util.Objects;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Reads one message. It takes no DTD, and so no entities. */
public final class XmlReader {
    private static final int DEPTH_MAX = 128;

    private final XMLStreamReader in;
    private final long elementsMax;
    private long elements;

    /** A document, with the attributes of its root by their local names. */
    public record Message(XmlElement root, Map<String, String> attributes) {}

    private XmlReader(XMLStreamReader in, long elementsMax) {
        this.in = in;
        this.elementsMax = elementsMax;
    }

    /** Reads what {@link XmlDecoder} gives. The message of a failure says what is wrong. */
    public static Message read(String text, long elementsMax) throws IOException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        // The JDK would count each &lt; against its limits for entities.
        for (String limit : List.of("maxElementDepth", "maxGeneralEntitySizeLimit", "totalEntitySizeLimit")) {
            factory.setProperty("jdk.xml." + limit, "0");
        }
        try {
            return new XmlReader(factory.createXMLStreamReader(new StringReader(text)), elementsMax).document();
        } catch (XMLStreamException | MissingResourceException e) { // the JDK lacks the text for one error in a DTD
            throw new MalformedXmlException(
                    "the reply is not well-formed XML: "
                            + String.valueOf(e.getMessage()).replace('\n', ' '),
                    e);
        }
    }

    private Message document() throws XMLStreamException, IOException {
        while (in.next() != XMLStreamConstants.START_ELEMENT) {
            if (in.getEventType() == XMLStreamConstants.DTD) {
                throw new IOException("the reply has a DTD");
            }
        }
        Map<String, String> attributes = new HashMap<>();
        for (int i = 0; i < in.getAttributeCount(); i++) {
            attributes.put(in.getAttributeLocalName(i), in.getAttributeValue(i));
        }
        XmlElement root = element(new XmlElement.Scope(Map.of(), null), 1);
        while (in.hasNext()) {
            in.next();
        }
        return new Message(root, Map.copyOf(attributes));
    }

    private XmlElement element(XmlElement.Scope outer, int depth) throws XMLStreamException, IOException {
        if (depth > DEPTH_MAX) {
            throw new IOException("the reply is too deep: more than " + DEPTH_MAX + " levels");
        }
        elements += 1 + in.getNamespaceCount() + in.getAttributeCount();
        if (elements > elementsMax) {
            throw new IOException("the reply is too large: more than " + elementsMax + " elements");
        }
        XmlElement.Scope scope = scope(outer);
        var name = in.getName();
        Map<String, String> attributes = attributes();
        var text = new StringBuilder();
        List<XmlElement> children = new ArrayList<>();
        while (in.next() != XMLStreamConstants.END_ELEMENT) {
            if (in.isStartElement()) {
                children.add(element(scope, depth + 1));
            } else if (children.isEmpty() && in.hasText() && in.getEventType() != XMLStreamConstants.COMMENT) {
                text.append(in.getText());
            }
        }
        String content = children.isEmpty() ? text.toString() : "";
        return new XmlElement(
                name.getNamespaceURI(),
                name.getLocalPart(),
                content.replace(XmlDecoder.DAMAGE, '\uFFFD'),
                content.indexOf(XmlDecoder.DAMAGE) >= 0,
                List.copyOf(children),
                scope,
                attributes);
    }

    private Map<String, String> attributes() {
        Map<String, String> attributes = new HashMap<>();
        for (int i = 0; i < in.getAttributeCount(); i++) {
            String prefix = in.getAttributeName(i).getPrefix();
            attributes.put(
                    (prefix.isEmpty() ? "" : prefix + ":") + in.getAttributeLocalName(i), in.getAttributeValue(i));
        }
        return Map.copyOf(attributes);
    }

    private XmlElement.Scope scope(XmlElement.Scope outer) {
        Map<String, String> declared = new HashMap<>();
        for (int i = 0; i < in.getNamespaceCount(); i++) {
            declared.put(
                    Objects.requireNonNullElse(in.getNamespacePrefix(i), ""),
                    Objects.requireNonNullElse(in.getNamespaceURI(i), ""));
        }
        return declared.isEmpty() ? outer : new XmlElement.Scope(Map.copyOf(declared), outer);
    }
}
