package dev.trimtab.adapter.open5gs;

import com.google.common.base.Strings;
import com.mongodb.client.model.DeleteManyModel;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Sorts;
import com.mongodb.client.model.UpdateManyModel;
import com.mongodb.client.model.UpdateOneModel;
import com.mongodb.client.model.UpdateOptions;
import com.mongodb.client.model.Updates;
import com.mongodb.client.model.WriteModel;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.Fence;
import dev.trimtab.adapter.kit.SystemAlarm;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bson.BsonDocument;
import org.bson.BsonValue;
import org.bson.conversions.Bson;
import org.bson.types.ObjectId;

/**
 * Asks an HSS that follows the database's changes to detach devices. Source: {@code hss_handle_change_event} of Open5GS, and ADR 129.
 *
 * <p>The HSS acts when an update turns {@code request_cancel_location} to true. It looks up the document's IMSI later, when a barred card's
 * own document has none. So each request is a document of its own. A NUL follows its IMSI: the HSS stops reading there, and no query of
 * the core finds the document.
 *
 * @param cores those that use the database
 */
record Detachments(Database database, List<Core> cores, Fence fence) {
    static final String REQUESTED_AT = "trimtab_requested_at";

    /** The range lets MongoDB use an index. */
    static final Bson REQUESTS = Filters.and(Filters.lte("_id", id("")), Filters.exists(REQUESTED_AT));

    private static final String FLAG = "request_cancel_location";

    /** The HSS polls ten times a second, and acknowledges nothing. */
    private static final Duration KEPT = Duration.ofMinutes(5);

    private static final String FOLLOWED =
            "In 4G, an HSS up to 2.8.0 detaches a device that loses its service, and an alarm says if the session lasts. Other changes take effect when the device attaches again.";

    private static final String UNSEEN =
            "In 4G, the session may last: an HSS after 2.8.0 follows no changes, and without the URL of the MME in open5gs/mme, Trimtab cannot see whether the device is detached.";
    private static final String NOT_FOLLOWED =
            "In 4G, unless the HSS follows changes, a device keeps its service and its settings until the MME forgets it, even if it attaches again.";

    private static final String MAY_BE_LOST =
            "In 4G, the session may last: without serverSelectionTryOnce=false in its db_uri and in the endpoint, the HSS may have stopped following changes at a failover.";

    private static ObjectId id(String imsi) {
        return new ObjectId("0".repeat(9) + Strings.padEnd(imsi, 15, 'f'));
    }

    /** Says when a change reaches the attached devices of a database. */
    static String timing(URI database, List<Core> cores) {
        List<Core> with4g = cores.stream().filter(core -> core.has4g(database)).toList();
        if (with4g.isEmpty()) {
            return ChangeEffects.SESSION_LASTS;
        }
        return (cores.stream().anyMatch(core -> core.has5g(database)) ? ChangeEffects.SESSION_LASTS + " " : "")
                + timingIn4g(database, with4g);
    }

    private static String timingIn4g(URI database, List<Core> cores) {
        if (!cores.stream().allMatch(Core::hssFollowsChanges)) {
            return NOT_FOLLOWED;
        }
        if (!cores.stream()
                .map(core -> core.uris().get(database))
                .allMatch(uri -> uri != null && uri.awaitsPrimary())) {
            return MAY_BE_LOST;
        }
        return cores.stream().allMatch(core -> core.metrics().containsKey("mme")) ? FOLLOWED : UNSEEN;
    }

    Optional<SystemAlarm> alarm() throws BackendException {
        return cores.stream().anyMatch(core -> core.hssFollowsChanges() && core.has4g(database.address()))
                        && !database.isReplicated()
                ? Optional.of(
                        new SystemAlarm(
                                "no-change-stream",
                                SystemAlarm.Severity.WARNING,
                                "hss-follows-changes is set, but the database is no replica set, so a suspension ends no session"))
                : Optional.empty();
    }

    /**
     * Call it before the cards are barred, so that a change which is interrupted afterwards loses no request.
     *
     * @return why the cards may keep their sessions; empty if the HSS ends them
     */
    Optional<String> prepare(List<SubscriberDocument> barred) throws BackendException {
        boolean has4g = cores.stream().anyMatch(core -> core.has4g(database.address()));
        try {
            write(barred.stream()
                    .filter(found -> has4g || found.document().isString("mme_host"))
                    .<WriteModel<BsonDocument>>map(found -> new UpdateOneModel<>(
                            Filters.eq(id(found.imsi())),
                            Updates.combine(Updates.set("imsi", found.imsi() + "\0 (detach request)"), flag(false)),
                            new UpdateOptions().upsert(true)))
                    .toList());
        } catch (BackendRefusedException _) {
            return Optional.of(
                    "A validator of the collection refuses the request to detach the device, so its session lasts.");
        }
        return alarm().isPresent()
                ? Optional.of(NOT_FOLLOWED)
                : Optional.of(timing(database.address(), cores)).filter(timing -> !timing.equals(FOLLOWED));
    }

    /** Sends the prepared requests. Call it after the cards are barred, because a detached device attaches again at once. */
    void send(List<String> imsis) throws BackendException {
        if (!imsis.isEmpty()) {
            write(List.of(sending(
                    Filters.in("_id", imsis.stream().map(Detachments::id).toList()))));
        }
    }

    /** Deletes some old requests, and sends those that an interrupted change has left. */
    void finish() throws BackendException {
        Bson old = Filters.and(REQUESTS, Filters.lt(REQUESTED_AT, Instant.now().minus(KEPT)));
        List<BsonValue> ids = database.isReplicated() ? database.firstIds(old, Sorts.ascending(FLAG)) : List.of();
        if (!ids.isEmpty()) {
            Bson some = Filters.and(old, Filters.in("_id", ids));
            write(List.of(sending(some), new DeleteManyModel<>(Filters.and(some, Filters.eq(FLAG, true)))));
        }
    }

    private static WriteModel<BsonDocument> sending(Bson requests) {
        return new UpdateManyModel<>(Filters.and(requests, Filters.eq(FLAG, false)), flag(true));
    }

    private static Bson flag(boolean value) {
        return Updates.combine(Updates.set(FLAG, value), Updates.set(REQUESTED_AT, Instant.now()));
    }

    private void write(List<WriteModel<BsonDocument>> writes) throws BackendException {
        if (!writes.isEmpty() && database.isReplicated()) {
            fence.check();
            var _ = database.write(Database.SUBSCRIBERS, writes);
        }
    }
}
