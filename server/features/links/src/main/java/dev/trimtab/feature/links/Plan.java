package dev.trimtab.feature.links;

import java.util.List;
import java.util.stream.Stream;

/** The devices and cables that a site should have. A cable is the whole path between two interfaces, without its patch panels. */
record Plan(List<Unit> units, List<Cable> cables) {

    /** A device. It may have a second name; its serial number is empty if the plan has none. */
    record Unit(String name, String otherName, String serial, boolean isPlanned) {
        boolean isCalled(String text) {
            return Names.isSameHost(name, text) || Names.isSameHost(otherName, text);
        }
    }

    record End(Unit unit, String port) {}

    record Cable(End a, End b, boolean isPlanned) {
        Stream<End> ends() {
            return Stream.of(a, b);
        }

        Cable reversed() {
            return new Cable(b, a, isPlanned);
        }

        /** Whether the cable or one of its devices has the status {@code planned}. */
        boolean awaitsBuilding() {
            return isPlanned || a.unit().isPlanned() || b.unit().isPlanned();
        }
    }

    /** A plan cannot be read. The message says why. */
    static final class UnreadException extends Exception {
        private static final long serialVersionUID = 1;

        UnreadException(String message) {
            super(message);
        }

        UnreadException(String message, Throwable cause) {
            super(message, cause);
        }
    }
}
