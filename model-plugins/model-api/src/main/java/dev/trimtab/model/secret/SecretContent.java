package dev.trimtab.model.secret;

import java.util.Set;

/**
 * Looks for secrets in leaves whose text has a structure that only an included model knows, such as Helm's values. Found through {@link
 * java.util.ServiceLoader} on the program's own class path. Thread-safe.
 */
public interface SecretContent {
    /** The names of those leaves, each as {@code module:name}. */
    Set<String> leaves();

    /**
     * Whether the text of one of those leaves has a secret.
     *
     * @param leaf the leaf's name without its module
     * @param key the key of the list entry that has the leaf; empty if there is none
     */
    boolean hasSecret(String leaf, String key, String text);
}
