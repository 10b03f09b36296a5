package dev.trimtab.feature.links;

import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How one cable or serial number compares with the plan. Two swapped cables are one outcome.
 *
 * @param isPlanned whether its equipment has the status {@code planned}
 * @param links the links that it accounts for
 */
record Outcome(Kind kind, Verdict verdict, String text, boolean isPlanned, List<Place> places, List<Link> links) {
    enum Kind {
        CABLE,
        SERIAL
    }

    enum Verdict {
        AS_PLANNED,
        MISPLACED,
        MISSING,
        UNPLANNED,
        UNKNOWN;

        String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** A port, or a whole device if that is empty. The device is null unless it is a target. */
    record Place(String name, @Nullable Device device, String port) {
        boolean isDown() {
            return device != null && device.port(port).isDown();
        }

        @Override
        public String toString() {
            return (name + " " + port).strip();
        }
    }

    boolean differs() {
        return verdict != Verdict.AS_PLANNED && verdict != Verdict.UNKNOWN;
    }

    Stream<TargetId> targets() {
        return places.stream()
                .flatMap(place -> Stream.ofNullable(place.device()))
                .map(Device::target);
    }
}
