package dev.trimtab.core.port.alarm;

/**
 * A kind of fault. One source raises it.
 *
 * @param advice what to do about it, as a sentence
 */
public record AlarmType(String name, String advice) {
    // These are here because other sources know their causes, and put them beneath their own alarms.

    /** Of a target as a whole; the qualifier is the backend's name, or that of a system behind it. */
    public static final AlarmType BACKEND_UNREACHABLE =
            new AlarmType("backend-unreachable", "Check that the backend runs, and its address and credentials.");
    /** Of a proxy's entry in {@code system}. */
    public static final AlarmType PROXY_DOWN = new AlarmType(
            "proxy-down",
            "Check the site's link and its tunnel. Changes for the systems beneath wait, and arrive when it is back.");

    /** As {@link #BACKEND_UNREACHABLE}. */
    public static final AlarmType BACKEND_REFUSED = new AlarmType(
            "backend-refused", "Correct what the alarm names: the change, the login, or the target's adapter-access.");

    public static final AlarmType BACKEND_DRIFTED = new AlarmType(
            "backend-drifted",
            "Look at the differences. Adopt what the backend has, or correct it if the target is managed.");
    /** A change has replaced a value that somebody had set at a device. */
    public static final AlarmType VALUE_OVERWRITTEN = new AlarmType(
            "value-overwritten",
            "Ask whoever has set it. An undo of the transaction brings their value back; otherwise close this alarm, which clears after a day.");
    /** Of the instances of a workflow; the qualifier is the instance's id. */
    public static final AlarmType WORKFLOW_FAILED =
            new AlarmType("workflow-failed", "Retry or skip the step, or cancel the instance.");
    /** Of the server; the qualifier is the controller's name, and after a blank its subject. */
    public static final AlarmType CONTROLLER_FAILING =
            new AlarmType("controller-failing", "The server's log has the cause. The work is retried.");

    /** Its only alarm of a resource. */
    public AlarmId at(Resource resource) {
        return at(resource, "");
    }

    public AlarmId at(Resource resource, String qualifier) {
        return new AlarmId(resource, name, qualifier);
    }
}
