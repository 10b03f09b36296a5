package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** Reads the Kubernetes objects that Helm prints or stores. */
final class Manifests {
    private static final ObjectMapper JSON = new ObjectMapper();

    private static final Pattern TOP_KEY = Pattern.compile("[a-zA-Z]+:");

    private Manifests() {}

    /** Helm 3 prints the files of CRDs with nothing between them. A new one begins where a key at the top is repeated. */
    static String separated(String files) {
        var text = new StringBuilder();
        Set<String> keys = new HashSet<>();
        for (String line : files.lines().toList()) {
            Matcher key = TOP_KEY.matcher(line);
            if (line.startsWith("---")) {
                keys.clear();
            } else if (key.lookingAt() && !keys.add(key.group())) {
                text.append("---\n");
                keys.retainAll(Set.of(key.group()));
            }
            text.append(line).append('\n');
        }
        return text.toString();
    }

    /** Throws the YAML library's exceptions, which may quote the text. */
    static List<ObjectNode> read(String yaml) {
        var settings = LoadSettings.builder()
                .setSchema(new CoreSchema())
                .setCodePointLimit(Integer.MAX_VALUE)
                .setBufferSize(yaml.length() + 1)
                .setAllowDuplicateKeys(true)
                .build();
        List<ObjectNode> objects = new ArrayList<>();
        for (Object document : new Load(settings).loadAllFromString(yaml)) {
            if (JSON.valueToTree(document) instanceof ObjectNode object) {
                objects.add(object);
            }
        }
        return objects;
    }
}
