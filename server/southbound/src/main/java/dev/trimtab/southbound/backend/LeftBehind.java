package dev.trimtab.southbound.backend;

/** Why a node that was deleted here is, or may be, still on a device. */
public enum LeftBehind {
    SHARED("still on the device, which has or may have configuration of others in it"),
    OF_OTHERS("still on the device, since others have created it. Import it to delete it"),
    NOT_SHOWN("may still be on the device, which does not show it"),
    UNRESTORED("left as it is on the device, since its earlier value is unknown or was refused"),
    ATTRIBUTE("left as it is on the device, where it is deactivated or has another attribute"),
    KEPT("still on the device, although it confirmed the delete");

    private final String words;

    LeftBehind(String words) {
        this.words = words;
    }

    public String words() {
        return words;
    }
}
