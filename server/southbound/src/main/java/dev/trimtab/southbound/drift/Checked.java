package dev.trimtab.southbound.drift;

import dev.trimtab.southbound.backend.Authors;
import java.util.Optional;

/**
 * One backend's answer to a request for its drift.
 *
 * @param drift empty if it could not be compared
 * @param reason why it, or a part of it, could not; otherwise empty
 * @param authors of the differences at a device
 */
public record Checked(String backend, Optional<Drift> drift, String reason, Authors authors) {
    public Checked(String backend, Optional<Drift> drift, String reason) {
        this(backend, drift, reason, Authors.NONE);
    }

    public static Checked unknown(String backend, String reason) {
        return new Checked(backend, Optional.empty(), reason);
    }

    public int count() {
        return drift.map(Drift::count).orElse(0);
    }
}
