package dev.trimtab.feature.alarms.route;

import com.google.common.hash.Hashing;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.feature.alarms.list.Alarm;
import dev.trimtab.model.TargetId;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An alarm or a waiting approval, as receivers are told of it. Its members are stored as JSON under these names.
 *
 * @param subject what it is about: an alarm, an approval, a restore or a test
 * @param severity a word of the model; {@code info} for what is no alarm
 * @param page of the portal
 * @param since as in RFC 3339
 */
record Notice(
        String subject,
        String target,
        String resource,
        String type,
        String qualifier,
        String severity,
        String text,
        String advice,
        String page,
        String since) {
    static final String ALARM = "alarm";
    static final String RESTORE = "restore";
    private static final int TEXT_MAX = 1024;

    /** What has happened to a notice; {@code before} is what the receiver has been told, null for nothing. */
    record Event(String type, Notice notice, @Nullable Notice before, boolean isEnd, String id) {
        Event(String type, Notice notice, @Nullable Notice before, boolean isEnd) {
            this(type, notice, before, isEnd, UUID.randomUUID().toString());
        }

        /** As a retry of an earlier one. */
        Event withId(String earlier) {
            return new Event(type, notice, before, isEnd, earlier);
        }
    }

    static Notice of(Alarm alarm, String advice) {
        AlarmId id = alarm.id();
        return new Notice(
                ALARM,
                id.target().value(),
                id.resource().toString(),
                id.type(),
                id.qualifier(),
                alarm.severity().word(),
                alarm.text(),
                advice,
                alarm.page(),
                alarm.raised().toString());
    }

    static Notice ofApproval(String target, String id, String text, String page, Instant since) {
        return new Notice(
                "approval",
                target,
                "",
                "approval-waiting",
                id,
                "info",
                Finding.printable(text, TEXT_MAX),
                "Approve or reject it.",
                page,
                since.toString());
    }

    static Notice ofRestore(Instant now) {
        String text =
                "The server was restored from a backup. Every alarm and approval that it told of before has ended; those that last follow again.";
        return new Notice(RESTORE, TargetId.SYSTEM.value(), "", RESTORE, "", "info", text, "", "/", now.toString());
    }

    static Notice ofTest(String route, String by, Instant now) {
        String text = Finding.printable("A test of the route " + route + ", by " + by, TEXT_MAX);
        return new Notice("test", TargetId.SYSTEM.value(), "", "test", route, "info", text, "", "/", now.toString());
    }

    String id() {
        return digest(subject + "\n" + resource + "\n" + type + "\n" + qualifier);
    }

    /** Empty without the portal's URL. */
    String link(String portal) {
        return portal.isEmpty() ? "" : portal + page;
    }

    static String digest(String text) {
        return Hashing.sha256()
                .hashString(text, StandardCharsets.UTF_8)
                .toString()
                .substring(0, 24);
    }
}
