package dev.trimtab.adapter.kit;

/** How a system stands to the configuration of a target; the words of the YANG module {@code trimtab-adapter}. */
public enum SystemStatus {
    IN_SYNC("in-sync"),
    WAITING("waiting"),
    REFUSED("refused"),
    UNREACHABLE("unreachable"),
    NOT_VERIFIED("not-verified");

    private final String word;

    SystemStatus(String word) {
        this.word = word;
    }

    /** What a system that did not accept a configuration is by that. */
    static SystemStatus after(BackendException failure) {
        return switch (failure) {
            case BackendRefusedException _ -> REFUSED;
            case BackendUnavailableException unavailable -> unavailable.isSilence() ? UNREACHABLE : WAITING;
        };
    }

    @Override
    public String toString() {
        return word;
    }
}
