package dev.trimtab.api.table;

import static dev.trimtab.api.table.XlsxBudget.require;

import com.fasterxml.aalto.stax.InputFactoryImpl;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.Set;
import javax.xml.namespace.QName;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.dhatim.fastexcel.reader.CellAddress;

/**
 * Streams through the XML of a workbook before the library does, with the same parser. The library has no bounds: it builds each text and row
 * whole, and fills lists up to any column or string index that a cell names. Not thread-safe.
 */
final class XlsxBounds {
    /** Of a row, a shared string, or one tag or text elsewhere. */
    private static final int ITEM_BYTES_MAX = 2 << 20;

    /** That of Excel. */
    private static final int COLUMNS_MAX = 16_384;

    private static final int DEPTH_MAX = 100;
    private static final int NAME_CHARACTERS_MAX = 100_000;

    /** The heap that a cell, a string or an entry of a map takes beside its characters. */
    private static final int OBJECT_BYTES = 80;

    /** The library keeps attributes of these. */
    private static final Set<String> KEPT = Set.of("sheet", "Relationship", "numFmt", "xf");

    private final XMLInputFactory factory = new InputFactoryImpl();
    private final XlsxBudget budget;
    private final Set<String> names = new HashSet<>();
    private long nameCharacters;
    private long strings;
    private long lastStringUsed = -1;
    private long largestRowBytes;

    XlsxBounds(XlsxBudget budget) {
        this.budget = budget;
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    }

    void check(InputStream part) throws IOException {
        try {
            new Part(new Item(part)).check();
        } catch (XMLStreamException e) {
            throw new IOException(e);
        }
    }

    /** To be called after the last part. */
    void finish() {
        require(lastStringUsed < strings, "a cell whose shared string is missing");
        budget.keep(Header.LINES_MAX * largestRowBytes);
    }

    /** The parser keeps each name that it has seen. */
    private void name(String name) {
        nameCharacters += names.add(name) ? name.length() : 0;
        require(nameCharacters <= NAME_CHARACTERS_MAX, "too many different names in its XML");
    }

    private void name(QName name) {
        name(name.getPrefix().isEmpty() ? name.getLocalPart() : name.getPrefix() + ":" + name.getLocalPart());
    }

    /** Stops the parser in the middle of an item that is too large. */
    private static final class Item extends FilterInputStream {
        private long bytes;

        Item(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] to, int offset, int length) throws IOException {
            require(bytes <= ITEM_BYTES_MAX, "a cell, a row or a tag of more than " + ITEM_BYTES_MAX + " bytes");
            int count = in.read(to, offset, length);
            bytes += count;
            return count;
        }
    }

    /** One XML file of the archive. */
    private final class Part {
        private final Item item;
        private final XMLStreamReader xml;
        private int depth;
        private long characters;
        private int widest;
        private int arrayFormulas;
        private int longestSharedFormula;

        Part(Item item) throws XMLStreamException {
            this.item = item;
            this.xml = factory.createXMLStreamReader(item);
        }

        void check() throws XMLStreamException {
            while (xml.hasNext()) {
                item.bytes = 0;
                characters = 0;
                next();
                if (isAt("row")) {
                    row();
                } else if (isAt("si")) {
                    sharedString();
                }
            }
        }

        private boolean isAt(String element) {
            return xml.isStartElement() && xml.getLocalName().equals(element);
        }

        private void next() throws XMLStreamException {
            switch (xml.next()) {
                case XMLStreamConstants.START_ELEMENT -> element();
                case XMLStreamConstants.END_ELEMENT -> depth--;
                case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA -> characters += xml.getTextLength();
                case XMLStreamConstants.PROCESSING_INSTRUCTION -> name(xml.getPITarget());
                case XMLStreamConstants.DTD -> throw new XMLStreamException("a DTD");
                default -> {}
            }
        }

        /** Moves on inside the element at this depth, and is false at its end. Rows and shared strings are not nested. */
        private boolean nextInside(int level) throws XMLStreamException {
            next();
            if (isAt("row") || isAt("si")) {
                throw new XMLStreamException("a nested row or string");
            }
            return depth >= level;
        }

        private void element() {
            require(++depth <= DEPTH_MAX, "XML of more than " + DEPTH_MAX + " levels");
            name(xml.getName());
            for (int i = 0; i < xml.getNamespaceCount(); i++) {
                name(xml.getNamespacePrefix(i) + "=" + xml.getNamespaceURI(i));
            }
            boolean isKept = KEPT.contains(xml.getLocalName());
            long bytes = OBJECT_BYTES;
            for (int i = 0; i < xml.getAttributeCount(); i++) {
                name(xml.getAttributeName(i));
                bytes += isKept ? OBJECT_BYTES + 2L * xml.getAttributeValue(i).length() : 0;
            }
            if (isKept) {
                budget.keep(bytes);
            }
        }

        private void sharedString() throws XMLStreamException {
            int level = depth;
            while (nextInside(level)) {
                // It counts the characters.
            }
            strings++;
            budget.keep(OBJECT_BYTES + 2 * characters);
        }

        private void row() throws XMLStreamException {
            int level = depth;
            int column = -1;
            long cells = 0;
            while (nextInside(level)) {
                if (isAt("c")) {
                    String address = xml.getAttributeValue(null, "r");
                    column = address == null ? column + 1 : new CellAddress(address).getColumn();
                    require(column < COLUMNS_MAX, "more than " + COLUMNS_MAX + " columns");
                    widest = Math.max(widest, column);
                    cells++;
                    cell();
                }
            }
            budget.work(OBJECT_BYTES + widest / 4); // each row gets a list as long as the widest before it
            largestRowBytes = Math.max(largestRowBytes, cells * OBJECT_BYTES + 2 * characters + 4L * widest);
        }

        private void cell() throws XMLStreamException {
            int level = depth;
            String type = xml.getAttributeValue(null, "t");
            budget.work(arrayFormulas); // it is looked for in each
            while (nextInside(level)) {
                if (isAt("c")) {
                    throw new XMLStreamException("a nested cell");
                } else if (isAt("f")) {
                    formula();
                } else if (isAt("v")) {
                    value(type == null ? "n" : type, text());
                }
            }
        }

        private void value(String type, String text) {
            if (type.equals("s") && !text.isEmpty()) {
                lastStringUsed = Math.max(lastStringUsed, Integer.parseInt(text));
            } else if (type.equals("n")) {
                budget.work((long) text.length() * text.length() / 100);
            }
        }

        /** One with a range is kept. A shared one is written out for each cell that refers to it. */
        private void formula() throws XMLStreamException {
            boolean isShared = "shared".equals(xml.getAttributeValue(null, "t"));
            boolean hasRange = xml.getAttributeValue(null, "ref") != null;
            int length = text().length();
            if (hasRange) {
                budget.keep(2L * (OBJECT_BYTES + length));
                arrayFormulas += isShared ? 0 : 1;
                longestSharedFormula = Math.max(longestSharedFormula, isShared ? length : 0);
            } else if (isShared) {
                characters += 4L * longestSharedFormula; // its addresses grow
                budget.work(4L * longestSharedFormula);
                require(characters <= ITEM_BYTES_MAX, "a row with too many long formulas");
            }
        }

        private String text() throws XMLStreamException {
            var text = new StringBuilder();
            int level = depth;
            while (nextInside(level)) {
                if (xml.isStartElement()) {
                    throw new XMLStreamException("an element in a value");
                }
                text.append(xml.isCharacters() || xml.getEventType() == XMLStreamConstants.CDATA ? xml.getText() : "");
            }
            return text.toString();
        }
    }
}
