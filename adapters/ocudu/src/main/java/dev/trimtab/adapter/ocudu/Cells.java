package dev.trimtab.adapter.ocudu;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.Path;
import java.net.URI;

/** Switches the cells of a base station off and on, with the commands {@code cell_lock} and {@code cell_unlock}. */
final class Cells {
    static final ObjectKind KIND = new ObjectKind(2, "cell", false);
    private static final String LOCKED = "locked";

    private Cells() {}

    static WantedObject of(URI station, Path origin, String plmn, long identity, boolean isOn) {
        ObjectNode body = JsonNodeFactory.instance.objectNode().put(LOCKED, !isOn);
        body.putObject("cgi").put("plmn", plmn).put("nci", identity);
        return new WantedObject(
                new ObjectKey(KIND, station, plmn + "-" + Long.toHexString(identity)), station, origin, body);
    }

    static boolean isCell(WantedObject object) {
        return object.key().kind().equals(KIND);
    }

    static boolean isOff(WantedObject object) {
        return object.body().path(LOCKED).asBoolean();
    }

    /** Asks for the cell's state first, because a base station refuses to lock a cell that is locked. */
    static void put(Station station, WantedObject cell) throws BackendException {
        JsonNode state = call(station, "cell_status", cell).path("admin_state");
        boolean isOff = !state.asText().equals("unlocked");
        if (isOff != isOff(cell)) {
            var _ = call(station, isOff ? "cell_unlock" : "cell_lock", cell);
        }
    }

    private static JsonNode call(Station station, String command, WantedObject cell) throws BackendException {
        JsonNode answer = station.call(command, "cgi", cell.body().path("cgi"));
        if (answer.has("error")) {
            String error = answer.path("error").asText();
            throw new BackendRefusedException(
                    cell.origin() + ": the cell cannot be switched " + (isOff(cell) ? "off" : "on") + ": " + error
                            + (error.startsWith("Unknown command")
                                    ? ". Upgrade the base station, or delete cell-identity and switch the cell there"
                                    : ". Check its cell-identity, and the site's mcc and mnc"));
        }
        return answer.path("result");
    }
}
