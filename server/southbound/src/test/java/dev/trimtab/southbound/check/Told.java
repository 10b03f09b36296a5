package dev.trimtab.southbound.check;

/**
 * All that a user is told about one step.
 *
 * @param preview of the change or the correction
 * @param status of the newest transaction at the device, or {@link #DENIED}
 * @param message of that status
 * @param audit the paths that the audit log names as corrected
 */
public record Told(String preview, boolean foreseesRefusal, String status, String message, String audit) {
    /** The request was refused, and nothing is stored. */
    public static final String DENIED = "denied";

    /** A target's state and its message, after {@code trimtab drift}. */
    public record State(String sync, String message) {}
}
