package dev.trimtab.southbound.observe;

import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;

/** A question to a backend. */
@FunctionalInterface
public interface Read<T> {
    T get() throws BackendRefusedException, BackendUnavailableException;
}
