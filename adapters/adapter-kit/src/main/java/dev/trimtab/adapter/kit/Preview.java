package dev.trimtab.adapter.kit;

/**
 * What a configuration would change at one system.
 *
 * @param text for people, such as a unified diff; never has a secret
 * @param isRefusal whether the text says why the system cannot take the configuration
 */
public record Preview(String system, String text, boolean isRefusal) {}
