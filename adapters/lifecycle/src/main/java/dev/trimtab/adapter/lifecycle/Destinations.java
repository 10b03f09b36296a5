package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Storage;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** For each cluster, the places where the adapter may have put releases, the present one last. It is all that the adapter stores. */
final class Destinations {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Storage storage;
    private final String prefix;

    Destinations(Storage storage, TargetId target) {
        this.storage = storage;
        this.prefix = "lifecycle/" + target + "/cluster/";
    }

    Map<String, List<Destination>> read() throws BackendUnavailableException {
        try {
            Map<String, List<Destination>> all = new TreeMap<>();
            for (Map.Entry<String, String> entry : storage.read(prefix).entrySet()) {
                all.put(
                        entry.getKey().substring(prefix.length()),
                        JSON.readValue(entry.getValue(), new TypeReference<>() {}));
            }
            return all;
        } catch (IOException e) {
            throw new BackendUnavailableException("the adapter's storage cannot be read: " + e.getMessage());
        }
    }

    /** An empty list deletes the cluster's entry. */
    void write(Map<String, List<Destination>> changes) throws BackendUnavailableException {
        if (changes.isEmpty()) {
            return;
        }
        Map<String, @Nullable String> entries = new HashMap<>();
        changes.forEach((cluster, places) -> entries.put(
                prefix + cluster,
                places.isEmpty() ? null : JSON.valueToTree(places).toString()));
        try {
            storage.write(entries);
        } catch (IOException e) {
            throw new BackendUnavailableException("the adapter's storage cannot be written: " + e.getMessage());
        }
    }
}
