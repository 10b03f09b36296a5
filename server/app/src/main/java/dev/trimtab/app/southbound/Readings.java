package dev.trimtab.app.southbound;

import dev.trimtab.codec.CodecException;
import dev.trimtab.codec.GnmiPaths;
import dev.trimtab.codec.GnmiValues;
import dev.trimtab.core.southbound.backend.Backend.Reading;
import dev.trimtab.core.southbound.backend.BackendRefusedException;
import dev.trimtab.proto.gnmi.Notification;
import dev.trimtab.proto.gnmi.Path;
import dev.trimtab.proto.gnmi.Update;
import java.util.ArrayList;
import java.util.List;

/** What a backend told of its configuration. */
final class Readings {
    private Readings() {}

    /** @throws BackendRefusedException for an answer that is not understood: what it says may be somebody's configuration */
    static List<Reading> of(List<Notification> notifications) throws BackendRefusedException {
        List<Reading> readings = new ArrayList<>();
        try {
            for (Notification notification : notifications) {
                Path prefix = plain(notification.getPrefix());
                for (Update update : notification.getUpdateList()) {
                    readings.add(new Reading(
                            GnmiPaths.decode(prefix, plain(update.getPath())), GnmiValues.decode(update.getVal())));
                }
            }
        } catch (CodecException e) {
            throw new BackendRefusedException("the answer is not understood: " + e.getMessage());
        }
        return readings;
    }

    /** Devices name origins of their own. */
    static Path plain(Path path) {
        return path.toBuilder().clearOrigin().clearTarget().build();
    }
}
