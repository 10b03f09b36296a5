package dev.trimtab.core.log.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Replaces secrets in RFC 7951 JSON by their masks. It builds no tree, since one value may be a whole configuration. Thread-safe. */
final class JsonEraser {

    private final Step root = new Step();
    private final Map<String, String> masks;

    /** The names of the secrets, and of all nodes above them. */
    private final Set<String> ways = new HashSet<>();

    /** A node on the way to the places. */
    private static final class Step {
        boolean isPlace;
        final Map<String, Step> members = new HashMap<>();
        final Map<Map<String, String>, Step> entries = new HashMap<>();
        final Set<String> keys = new HashSet<>();
    }

    /** The position of a value: at {@code step}, or below it if that is a place. */
    private record Position(Step step, String names) {}

    JsonEraser(List<Path> places, Map<String, String> masks) {
        this.masks = masks;
        for (String names : masks.keySet()) {
            for (int end = names.length(); end > 0; end = names.lastIndexOf('/', end - 1)) {
                ways.add(names.substring(0, end));
            }
        }
        places.forEach(this::add);
    }

    private void add(Path place) {
        Step step = root;
        for (PathElement element : place.elements()) {
            step = step.members.computeIfAbsent(plain(element.name()), _ -> new Step());
            if (!element.keys().isEmpty()) {
                step.keys.addAll(element.keys().keySet());
                step = step.entries.computeIfAbsent(element.keys(), _ -> new Step());
            }
        }
        step.isPlace = true;
    }

    /** The same text if it has none of the secrets. */
    String erase(Path at, String json) {
        Position position = new Position(root, "");
        for (PathElement element : at.elements()) {
            position = member(position, element.name());
            if (position != null && !element.keys().isEmpty()) {
                position = entry(position, element.keys());
            }
            if (position == null) {
                return json;
            }
        }
        try {
            return new Text(json.getBytes(UTF_8)).erased(position).orElse(json);
        } catch (IOException e) {
            throw new UncheckedIOException("the value at " + at + " is no JSON", e);
        }
    }

    private @Nullable Position member(Position parent, String name) {
        String names = parent.names() + "/" + plain(name);
        Step step =
                parent.step().isPlace ? parent.step() : parent.step().members.get(plain(name));
        return step == null || !ways.contains(names) ? null : new Position(step, names);
    }

    private static @Nullable Position entry(Position list, Map<String, String> keys) {
        Step step = list.step().isPlace ? list.step() : list.step().entries.get(keys);
        return step == null ? null : new Position(step, list.names());
    }

    private static String plain(String name) {
        return name.startsWith("@") ? name : name.substring(name.indexOf(':') + 1);
    }

    /** One value, which is copied as far as the last secret that was found. */
    private final class Text {

        private final byte[] json;
        private final ByteArrayOutputStream out = new ByteArrayOutputStream();
        private int copied;

        Text(byte[] json) {
            this.json = json;
        }

        Optional<String> erased(Position position) throws IOException {
            visit(position, 0, json.length);
            if (copied == 0) {
                return Optional.empty();
            }
            out.write(json, copied, json.length - copied);
            return Optional.of(out.toString(UTF_8));
        }

        private void visit(Position position, int from, int to) throws IOException {
            String mask = position.step().isPlace ? masks.get(position.names()) : null;
            if (mask != null) {
                out.write(json, copied, from - copied);
                out.writeBytes(mask.getBytes(UTF_8));
                copied = to;
                return;
            }
            try (JsonParser in = parser(from, to)) {
                JsonToken first = in.nextToken();
                if (first == JsonToken.START_OBJECT || first == JsonToken.START_ARRAY) {
                    visitParts(position, in, from, first == JsonToken.START_ARRAY);
                }
            }
        }

        private void visitParts(Position position, JsonParser in, int offset, boolean isList) throws IOException {
            while (isList ? in.nextToken() == JsonToken.START_OBJECT : in.nextToken() == JsonToken.FIELD_NAME) {
                Position part = isList ? null : member(position, in.currentName());
                if (!isList) {
                    in.nextToken();
                }
                int from = offset + (int) in.currentTokenLocation().getByteOffset();
                if (isList) {
                    part = entry(position, keys(position.step().keys, in));
                } else {
                    in.skipChildren();
                    in.finishToken();
                }
                if (part != null) {
                    visit(part, from, offset + (int) in.currentLocation().getByteOffset());
                }
            }
        }

        /** Reads an entry to its end. */
        private static Map<String, String> keys(Set<String> names, JsonParser in) throws IOException {
            Map<String, String> keys = new HashMap<>();
            while (in.nextToken() == JsonToken.FIELD_NAME) {
                String name = plain(in.currentName());
                if (in.nextToken().isScalarValue() && names.contains(name)) {
                    keys.put(name, in.getText());
                }
                in.skipChildren();
            }
            return keys;
        }

        private JsonParser parser(int from, int to) throws IOException {
            return TransactionCodec.JSON.createParser(json, from, to - from);
        }
    }
}
