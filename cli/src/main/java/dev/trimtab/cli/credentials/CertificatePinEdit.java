package dev.trimtab.cli.credentials;

import static java.util.Objects.requireNonNullElse;

import dev.trimtab.cli.common.DeviceAddress;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.connections.CertificatePins;
import dev.trimtab.connections.CertificatePins.Pin;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the stored {@code known_certificates} into the next one. Not thread-safe. */
final class CertificatePinEdit {
    private final List<Pin> stored;
    private final List<Pin> pins = new ArrayList<>();

    CertificatePinEdit(String storedFile) {
        stored = new CertificatePins(storedFile).all();
        pins.addAll(stored);
    }

    void replaceAll(String file) {
        if (!new CertificatePins(file).isValid()) {
            throw new WrongInputException(CertificatePins.BAD_LINE);
        }
        pins.clear();
        pins.addAll(new CertificatePins(file).all());
    }

    void pin(String line) {
        for (Pin pin : new CertificatePins(line).all()) {
            pins.removeIf(older -> older.place().equals(pin.place()));
            pins.add(pin);
        }
    }

    /** Returns whether the host had a pin. It may also be named by a fingerprint. */
    boolean forget(String host) {
        if (host.startsWith("SHA256:") || host.startsWith("[via-")) {
            String fingerprint = CertificatePins.fingerprint(host).orElse("");
            return pins.removeIf(pin ->
                    pin.place().equalsIgnoreCase(host) || pin.fingerprint().equals(fingerprint));
        }
        DeviceAddress device = DeviceAddress.parse(host);
        String place = CertificatePins.place(
                device.host(), requireNonNullElse(device.port(), DeviceAddress.GNMI_PORT), device.proxy());
        return pins.removeIf(pin -> pin.place().equals(place));
    }

    String file() {
        return pins.stream().map(Pin::line).collect(Collectors.joining("\n"));
    }

    /** Names every host, since the new secret can go to each that is kept. */
    List<String> summary() {
        return Stream.of(
                        line("kept", pins.stream().filter(stored::contains)),
                        line("dropped", stored.stream().filter(pin -> !pins.contains(pin))),
                        line("added", pins.stream().filter(pin -> !stored.contains(pin))))
                .filter(line -> !line.isEmpty())
                .toList();
    }

    private static String line(String verb, Stream<Pin> some) {
        String places = some.map(Pin::place).distinct().collect(Collectors.joining(", "));
        return places.isEmpty() ? "" : Plain.line("certificates {}: {}", verb, places);
    }
}
