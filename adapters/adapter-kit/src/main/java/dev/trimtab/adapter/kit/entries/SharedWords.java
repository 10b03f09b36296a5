package dev.trimtab.adapter.kit.entries;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a system's own words from one target if they quote an entry of another one. Thread-safe. Source: ADR 248. */
final class SharedWords {
    static final String WITHHELD = "the system's answer quotes an entry of another target, so only the log has it";
    private static final Logger log = LoggerFactory.getLogger(SharedWords.class);

    private final ClientContext context;
    private final URI address;
    private final List<ObjectKind> kinds;
    /** In an outage, all targets get the same words. */
    private final Cache<String, SetMultimap<String, TargetId>> quotes = CacheBuilder.newBuilder()
            .maximumSize(100)
            .expireAfterWrite(Duration.ofSeconds(5))
            .build();

    SharedWords(ClientContext context, URI address, List<ObjectKind> kinds) {
        this.context = context;
        this.address = address;
        this.kinds = kinds;
    }

    /** Returns the words, or {@link #WITHHELD}. A value that the target has too is no secret to it. */
    String toldTo(TargetId target, String words) {
        if (quotes.asMap().computeIfAbsent(words, this::quoted).asMap().values().stream()
                .allMatch(owners -> owners.contains(target))) {
            return words;
        }
        log.atWarn()
                .addKeyValue("target", target)
                .addKeyValue("reason", words)
                .log("the system's answer is withheld from a target");
        return WITHHELD;
    }

    /** The keys and other texts of entries that stand in the words, with the targets that have them. */
    private SetMultimap<String, TargetId> quoted(String words) {
        String lower = words.toLowerCase(Locale.ROOT);
        SetMultimap<String, TargetId> owners = HashMultimap.create();
        for (ObjectKind kind : kinds) {
            context.accepted(kind, address)
                    .forEach((name, body) -> texts(EntryObjects.entry(body))
                            .filter(text -> standsIn(lower, text))
                            .forEach(text -> context.owner(new ObjectKey(kind, address, name))
                                    .ifPresent(owner -> owners.put(text, owner))));
        }
        return owners;
    }

    private static Stream<String> texts(JsonNode node) {
        return node.isTextual() && node.asText().length() > 1
                ? Stream.of(node.asText().toLowerCase(Locale.ROOT))
                : node.valueStream().flatMap(SharedWords::texts);
    }

    /** A part of a longer word does not count. */
    private static boolean standsIn(String words, String text) {
        for (int at = words.indexOf(text); at >= 0; at = words.indexOf(text, at + 1)) {
            int end = at + text.length();
            if ((at == 0 || !Character.isLetterOrDigit(words.charAt(at - 1)))
                    && (end == words.length() || !Character.isLetterOrDigit(words.charAt(end)))) {
                return true;
            }
        }
        return false;
    }
}
