package dev.trimtab.core.target;

import org.jspecify.annotations.Nullable;

/** The location of a model's plugin. */
public sealed interface PluginSettings {
    /** The model is its text. */
    record None() implements PluginSettings {}

    /**
     * A jar that the server runs.
     *
     * @param fileName in the plugin folder
     */
    record Jar(String fileName) implements PluginSettings {}

    /**
     * A plugin host.
     *
     * @param tlsName the name its certificate is for; null where that is the address
     */
    record Host(String address, int port, @Nullable String tlsName) implements PluginSettings {}
}
