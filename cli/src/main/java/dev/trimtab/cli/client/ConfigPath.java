package dev.trimtab.cli.client;

import dev.trimtab.client.WrongInputException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A path as it was typed: {@code /site[site-id=a]/slice[slice-id=b]/sst}. What it names is for the server to say.
 *
 * @param text the text form of gNMI; the slash at the begin may be left out
 */
public record ConfigPath(String text) {
    public static final ConfigPath ROOT = new ConfigPath("/");

    /**
     * One step of a path.
     *
     * @param name as it was typed
     * @param keys none where a list is meant as a whole
     */
    public record Element(String name, Map<String, String> keys) {
        private boolean mayBe(Element other) {
            return name.equals(other.name)
                    && keys.entrySet().stream()
                            .allMatch(key ->
                                    key.getValue().equals(other.keys.getOrDefault(key.getKey(), key.getValue())));
        }
    }

    /** @throws WrongInputException with the text and the place where it is wrong */
    public ConfigPath {
        new ConfigPathSyntax(text).elements();
    }

    /**
     * Refuses a blank path, such as that of a shell variable that is not set, where all of a target would be changed.
     *
     * @throws WrongInputException if it is blank
     */
    public ConfigPath requireNotBlank() {
        if (text.isBlank()) {
            throw new WrongInputException("the path is blank; write / for all of the target");
        }
        return this;
    }

    /** None of the root. */
    public List<Element> elements() {
        return new ConfigPathSyntax(text).elements();
    }

    /** Whether a key is {@code *}. */
    public boolean hasWildcard() {
        return elements().stream().anyMatch(element -> element.keys().containsValue("*"));
    }

    /** A sentence for each key in quotes, as XPath has them: here the quotes are part of the key. */
    public List<String> warnings() {
        return elements().stream()
                .flatMap(element -> element.keys().entrySet().stream())
                .filter(key -> key.getValue().matches("(?s)'.*'|\".*\""))
                .map(key -> "the quotes in [%s=%s] are part of the key; without them it is [%s=%s]"
                        .formatted(
                                key.getKey(),
                                key.getValue(),
                                key.getKey(),
                                key.getValue().substring(1, key.getValue().length() - 1)))
                .toList();
    }

    /** Whether one of both is in the other. A list without keys stands for all its entries. */
    public boolean overlaps(ConfigPath other) {
        List<Element> mine = elements();
        List<Element> others = other.elements();
        for (int i = 0; i < Math.min(mine.size(), others.size()); i++) {
            if (!mine.get(i).mayBe(others.get(i))) {
                return false;
            }
        }
        return true;
    }

    /** The path of the node in the model: {@code /site/slice/sst}. */
    String withoutKeys() {
        return elements().stream().map(Element::name).collect(Collectors.joining("/", "/", ""));
    }
}
