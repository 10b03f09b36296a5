package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** Reads the Kubernetes objects that Helm prints or stores. */
final class Manifests {
    private static final ObjectMapper JSON = new ObjectMapper();

    private Manifests() {}

    /** Throws the YAML library's exceptions, which may quote the text. */
    static List<ObjectNode> read(String yaml, boolean allowsDuplicateKeys) {
        var settings = LoadSettings.builder()
                .setSchema(new CoreSchema())
                .setCodePointLimit(Integer.MAX_VALUE)
                .setBufferSize(yaml.length() + 1)
                .setAllowDuplicateKeys(allowsDuplicateKeys)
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
