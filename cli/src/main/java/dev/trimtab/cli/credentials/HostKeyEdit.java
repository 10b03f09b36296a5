package dev.trimtab.cli.credentials;

import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.WrongInputException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the stored {@code known_hosts} into the next one. Not thread-safe. */
final class HostKeyEdit {
    private final List<PinnedKey> stored;
    private final List<PinnedKey> keys = new ArrayList<>();

    HostKeyEdit(String storedFile) {
        stored = PinnedKey.parse(storedFile);
        keys.addAll(stored);
    }

    void replaceAll(String file) {
        if (file.lines()
                .map(String::strip)
                .anyMatch(line -> !line.isEmpty()
                        && !line.startsWith("#")
                        && PinnedKey.parse(line).isEmpty())) {
            throw new WrongInputException("known_hosts has a line that is not a host with its key");
        }
        keys.clear();
        keys.addAll(PinnedKey.parse(file));
    }

    void pin(String line) {
        for (PinnedKey key : PinnedKey.parse(line)) {
            keys.removeIf(key::replaces);
            keys.add(key);
        }
    }

    boolean pins(String host) {
        return keys.stream().anyMatch(key -> key.pins(PinnedKey.nameOf(host)) || key.pins(host));
    }

    void forget(String host) {
        String name = PinnedKey.nameOf(host);
        if (!keys.removeIf(key -> key.pins(name)) && !keys.removeIf(key -> key.pins(host))) {
            throw new WrongInputException("the credentials have no host key of " + name + "; nothing was stored");
        }
    }

    String file() {
        return keys.stream().map(PinnedKey::line).collect(Collectors.joining("\n"));
    }

    /** Names every host, since the new secret can go to each that is kept. */
    List<String> summary() {
        Set<PinnedKey> before = Set.copyOf(stored);
        Set<PinnedKey> after = Set.copyOf(keys);
        return Stream.of(
                        line("kept", keys.stream().filter(before::contains)),
                        line("dropped", stored.stream().filter(key -> !after.contains(key))),
                        line("added", keys.stream().filter(key -> !before.contains(key))))
                .filter(line -> !line.isEmpty())
                .toList();
    }

    private static String line(String verb, Stream<PinnedKey> some) {
        String names = some.map(key -> (key.marker() + " " + key.name()).strip())
                .distinct()
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? "" : Plain.line("host keys {}: {}", verb, names);
    }
}
