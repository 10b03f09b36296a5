package dev.trimtab.core.port.alarm;

import java.time.Duration;
import java.util.Set;

/**
 * A fault that a source sees now.
 *
 * @param text the cause. Everybody who may read the resource sees it, so it has no values of other nodes.
 * @param link the page of the portal where it is mended; empty for the page of the resource
 * @param delay how long it has to be found without a break before its alarm is raised
 * @param effects the alarms that it causes, and that are shown beneath it
 * @param causesAllBelow whether all alarms at and below its resource are such effects too
 */
public record Finding(
        AlarmId id,
        Severity severity,
        String text,
        String link,
        Duration delay,
        Set<AlarmId> effects,
        boolean causesAllBelow) {
    private static final int TEXT_MAX = 1024;

    public Finding {
        text = printable(text, TEXT_MAX);
        effects = Set.copyOf(effects);
    }

    public Finding(AlarmId id, Severity severity, String text) {
        this(id, severity, text, "", Duration.ZERO, Set.of(), false);
    }

    public Finding mendedAt(String page) {
        return new Finding(id, severity, text, page, delay, effects, causesAllBelow);
    }

    public Finding after(Duration time) {
        return new Finding(id, severity, text, link, time, effects, causesAllBelow);
    }

    public Finding causing(Set<AlarmId> others) {
        return new Finding(id, severity, text, link, delay, others, causesAllBelow);
    }

    public Finding causingAllBelow() {
        return new Finding(id, severity, text, link, delay, effects, true);
    }

    /** Other systems say anything; a string of YANG has no control characters, and a subject of a mail no line breaks. */
    public static String printable(String text, int max) {
        if (text.length() <= max && text.codePoints().allMatch(Finding::isPrintable)) {
            return text;
        }
        return text.codePoints()
                .limit(max)
                .map(c -> isPrintable(c) ? c : ' ')
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private static boolean isPrintable(int c) {
        return !Character.isISOControl(c) && Character.isDefined(c) && Character.getType(c) != Character.SURROGATE;
    }
}
