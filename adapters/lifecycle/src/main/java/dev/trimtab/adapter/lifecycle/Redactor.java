package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Removes secret values from the messages of one cluster. It remembers former ones, as a message may be about an earlier spec. Not thread-safe. */
final class Redactor {
    private static final String MASK = "(secret)";
    private static final int FORMER_MAX = 100;

    /** How Helm's schema check quotes a value. That may be a secret from before a restart. */
    private static final Pattern REFUSED_VALUE =
            Pattern.compile("(?<=': )'.*'(?= does not match pattern| is not valid )");

    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Z}&&[^ ]]");

    /** By the id of their release, the oldest first. */
    private final SetMultimap<String, String> secrets = LinkedHashMultimap.create();

    /** Call it before the releases are sent. */
    void remember(List<ReleaseSpec> releases) {
        secrets.keySet().removeIf(id -> releases.stream().noneMatch(release -> release.is(id)));
        for (ReleaseSpec release : releases) {
            List<String> present = secretsOf(release);
            Set<String> known = secrets.get(release.id());
            present.forEach(known::remove);
            while (known.size() > FORMER_MAX) {
                known.remove(known.iterator().next());
            }
            known.addAll(present);
        }
    }

    Observation redact(Observation seen) {
        return new Observation(
                seen.connection(),
                seen.observed(),
                seen.problem(),
                Map.copyOf(Maps.transformEntries(
                        seen.releases(),
                        (release, status) -> seen.isHandedOn(status)
                                ? status
                                : status.withMessage(redact(status.message(), secrets.get(release.id()))))));
    }

    /** For a message that is about this very spec. */
    static String redact(String message, ReleaseSpec release) {
        return redact(message, secretsOf(release));
    }

    static String redact(String message, Collection<String> secrets) {
        if (message.isEmpty()) {
            return message;
        }
        Stream<String> spellings = secrets.stream()
                .flatMap(secret -> Stream.concat(Stream.of(secret, Values.base64(secret)), secret.lines()))
                .filter(spelling -> !spelling.isBlank())
                .flatMap(Redactor::quotations)
                .distinct()
                .flatMap(Redactor::quotations) // one error may quote another
                .filter(message::contains);
        String any = Stream.concat(spellings, Stream.of(MASK))
                .distinct()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        return REFUSED_VALUE.matcher(message.replaceAll(any, MASK)).replaceAll("the value");
    }

    private static List<String> secretsOf(ReleaseSpec release) {
        return release.layers().stream().flatMap(Values::secretsIn).toList();
    }

    /** A text as it is, after Helm's {@code urlquery}, and between the quotes of JSON, Go's JSON, Go, Helm's schema check and YAML. */
    private static Stream<String> quotations(String text) {
        String quoted = TextNode.valueOf(text).toString();
        String json = quoted.substring(1, quoted.length() - 1);
        String go = UNPRINTABLE
                .matcher(json)
                .replaceAll(found -> goEscape(found.group().codePointAt(0)));
        return Stream.of(
                text,
                URLEncoder.encode(text, StandardCharsets.UTF_8)
                        .replace("*", "%2A")
                        .replace("%7E", "~"),
                json,
                json.replace("<", "\\u003c").replace(">", "\\u003e").replace("&", "\\u0026"),
                go,
                go.replace("\\\"", "\"").replace("'", "\\'"),
                text.replace("'", "''"));
    }

    private static String goEscape(int character) {
        if (character < 0x80) {
            return "\\\\x%02x".formatted(character);
        }
        return (Character.isBmpCodePoint(character) ? "\\\\u%04x" : "\\\\U%08x").formatted(character);
    }
}
