package dev.trimtab.adapter.git;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.StreamDataWriter;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/** Writes JSON as block YAML that readers of YAML 1.1 and 1.2 read alike. Members keep their order. */
public final class YamlText {
    /** Texts that no reader takes for a number, a date or syntax. */
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z][\\w./@:-]*+(?<!:)( [\\w./@-]++)*+");

    private static final Pattern KEYWORD = Pattern.compile("(?i)y|n|yes|no|on|off|true|false|null|e[-+]?\\d+");
    private static final Pattern LINES = Pattern.compile("[!-~][ -~\\n]*+");
    private static final DumpSettings SETTINGS = DumpSettings.builder()
            .setDefaultFlowStyle(FlowStyle.BLOCK)
            .setIndicatorIndent(2)
            .setIndentWithIndicator(true)
            .setSplitLines(false)
            .build();

    private YamlText() {}

    /** One document, with a line break at its end. */
    public static String of(JsonNode json) {
        var text = new StringBuilder();
        new Dump(SETTINGS).dumpNode(node(json), new StreamDataWriter() {
            @Override
            public void write(String piece) {
                text.append(piece);
            }

            @Override
            public void write(String piece, int offset, int length) {
                text.append(piece, offset, offset + length);
            }
        });
        return text.toString();
    }

    private static Node node(JsonNode json) {
        if (json.isObject()) {
            return new MappingNode(
                    Tag.MAP,
                    json.propertyStream()
                            .map(member -> new NodeTuple(text(member.getKey()), node(member.getValue())))
                            .toList(),
                    FlowStyle.BLOCK);
        }
        if (json.isArray()) {
            return new SequenceNode(
                    Tag.SEQ, json.valueStream().map(YamlText::node).toList(), FlowStyle.BLOCK);
        }
        if (json.isNumber()) {
            String digits = json.decimalValue().toPlainString();
            return new ScalarNode(digits.contains(".") ? Tag.FLOAT : Tag.INT, digits, ScalarStyle.PLAIN);
        }
        return json.isBoolean() || json.isNull()
                ? new ScalarNode(json.isNull() ? Tag.NULL : Tag.BOOL, json.asText(), ScalarStyle.PLAIN)
                : text(json.asText());
    }

    private static Node text(String text) {
        if (PLAIN.matcher(text).matches() && !KEYWORD.matcher(text).matches()) {
            return new ScalarNode(Tag.STR, text, ScalarStyle.PLAIN);
        }
        boolean isBlock = text.contains("\n")
                && !text.endsWith("\n\n")
                && LINES.matcher(text).matches();
        return new ScalarNode(Tag.STR, text, isBlock ? ScalarStyle.LITERAL : ScalarStyle.DOUBLE_QUOTED);
    }
}
