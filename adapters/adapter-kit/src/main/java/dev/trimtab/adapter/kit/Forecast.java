package dev.trimtab.adapter.kit;

import java.util.List;

/**
 * What an adapter knows of a change before it is committed. Source: ADR 127.
 *
 * @param before what {@link Backend#remarks} would say of the configuration before the change
 * @param after the same of the one after it
 * @param warnings sentences without names and values of the configuration: people who may read only a part of it see them too
 */
public record Forecast(List<Remark> before, List<Remark> after, List<String> warnings) {
    public static final Forecast NONE = new Forecast(List.of(), List.of(), List.of());
}
