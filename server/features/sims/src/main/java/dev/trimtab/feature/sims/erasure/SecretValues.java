package dev.trimtab.feature.sims.erasure;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.trimtab.engine.json.Mask;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The values that an erasure looks for in other places, in lower case. Thread-safe.
 *
 * @param identifying those that nothing else has by chance or by design, such as a card's own key
 * @param all also those that others may share, such as an operator's code. They count as copies only beside an identifying one.
 * @param isShared whether the target has an identifying value at another place too. Its copies cannot be told apart, and stay.
 */
record SecretValues(Set<String> identifying, Set<String> all, boolean isShared) {
    /** A shorter word may equal a secret by chance. */
    private static final Pattern WORD = Pattern.compile("\\p{Alnum}{8,}");

    private static final JsonFactory JSON = new JsonFactory();

    /** A JSON text with the mask in the place of each copy in its strings; the same text if it has none. */
    String masked(String json) {
        if (WORD.matcher(json).results().map(SecretValues::text).noneMatch(identifying::contains)) {
            return json;
        }
        var out = new StringWriter();
        try (JsonParser parser = JSON.createParser(json);
                JsonGenerator generator = JSON.createGenerator(out)) {
            while (parser.nextToken() != null) {
                if (parser.hasToken(JsonToken.VALUE_STRING)) {
                    generator.writeString(WORD.matcher(parser.getText())
                            .replaceAll(word -> all.contains(text(word)) ? Mask.TEXT : word.group()));
                } else {
                    generator.copyCurrentEventExact(parser);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a stored value is no JSON", e);
        }
        return out.toString();
    }

    private static String text(MatchResult word) {
        return word.group().toLowerCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        return all.size() + " secrets";
    }
}
