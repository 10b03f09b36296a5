package dev.trimtab.southbound.archive;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import dev.trimtab.connections.Backoff;
import dev.trimtab.core.log.archive.DeviceArchive;
import dev.trimtab.core.log.archive.DeviceVersion;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.SecretPaths;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.apply.UnsavedEdits;
import dev.trimtab.southbound.backend.AnswerMemory;
import dev.trimtab.southbound.backend.Authors;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.observe.LastComparison;
import dev.trimtab.southbound.observe.PresentTree;
import dev.trimtab.southbound.plan.DeliveryPlan;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.records.DeviceMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Decides when a comparison reads all of one device, and stores the answer as a version if it is new. It keeps no configuration between two
 * comparisons. Source: ADR 201.
 *
 * <p>The thread of the comparisons calls it. Any thread may call {@link #request}, {@link #writing}, {@link #hasWritten} and {@link #status}.
 */
public final class Archiver {
    private static final Logger log = LoggerFactory.getLogger(Archiver.class);

    /** Events cause at most one whole read in this time. */
    private static final Duration PAUSE = Duration.ofMinutes(1);

    private static final Backoff RETRY = new Backoff(PAUSE, Duration.ofHours(1));

    private final BackendContext context;
    private final Backend backend;
    private final DeviceArchive archive;
    private final UnsavedEdits edits;
    private final TextFetches texts;
    private final RestlessValues restless = new RestlessValues();

    private final AtomicLong requests = new AtomicLong();
    private final Set<OwnWrites.Write> writes = ConcurrentHashMap.newKeySet();
    private volatile Status status = new Status(null, "");
    private long served;
    private Authors authors = Authors.NONE;
    private Instant lastRead = Instant.MIN;
    private Instant lastCheck = Instant.MIN;
    private Instant nextLook = Instant.MIN;
    private Instant lastReturn = Instant.MIN;

    /** The session of the last read that has counted. */
    private volatile long session;

    /** Whether the newest version was doubted at the last read. */
    private volatile boolean isDoubted;

    private int failures;

    /** The digest of the last answer that is known to equal the newest version. */
    private @Nullable Digest known;

    private @Nullable Pending pending;

    /**
     * The outcome of the whole reads.
     *
     * @param checked when the device was last found to have the newest version; null if that has not happened since the start
     * @param problem why the last read has given no version; empty if it has. It names no data
     */
    public record Status(@Nullable Instant checked, String problem, boolean isOff) {
        /** Of an archive that no setting turns off. */
        public Status(@Nullable Instant checked, String problem) {
            this(checked, problem, false);
        }
    }

    /** Identifies an answer. It covers the configuration too, since a version takes the values that the device hides from there. */
    private record Digest(HashCode answer, Revision revision, String login) {}

    /** @param found null if the answer is the same as the last one */
    private record Pending(
            Digest digest,
            TargetSnapshot given,
            @Nullable DeviceConfiguration found,
            long requests,
            long session,
            OwnWrites writes) {}

    /** Creates an archiver that tells {@code edits} when a new version has an edit of others that is no drift. */
    public Archiver(BackendContext context, Backend backend, DeviceArchive archive, UnsavedEdits edits) {
        this.edits = edits;
        this.texts = new TextFetches(context, backend, archive);
        this.context = context;
        this.backend = backend;
        this.archive = archive;
    }

    /** Lets the next comparison read the whole device, since a person asks. */
    public void request() {
        requests.incrementAndGet();
    }

    /** Notes what the server is about to write, so that it is not taken for an edit at the device. */
    public void writing(DeliveryPlan plan) {
        for (OwnWrites.Write write : OwnWrites.of(plan, context.sent())) {
            if (writes.size() < OwnWrites.MAX) {
                writes.add(write);
            } else if (write.kind() != OwnWrites.Kind.DELETED) { // or no loss would be doubted
                writes.add(new OwnWrites.Write(write.kind(), Path.ROOT));
            }
        }
    }

    /**
     * Notes that the device has taken a write, and returns whether a comparison should follow. The write may have ended a doubt, or the
     * device may have come back without some of its values.
     */
    public boolean hasWritten() {
        boolean mayEndDoubt = isDoubted;
        if (mayEndDoubt) {
            request();
        }
        boolean suspectsReset =
                backend.session() != session && writes.stream().anyMatch(one -> one.kind() == OwnWrites.Kind.REFILLED);
        return (mayEndDoubt || suspectsReset) && !status().isOff();
    }

    /** Whether the device is known to change a value by itself. */
    public boolean isRestless(Path node) {
        return restless.has(node);
    }

    public Status status() {
        return whyOff(context.targets().require(context.id().target()).snapshot())
                .map(reason -> new Status(null, reason, true))
                .orElse(status);
    }

    private Optional<String> whyOff(TargetSnapshot configuration) {
        if (!context.connection().drift().isArchived()) {
            return Optional.of("the archive is turned off by connection/archive");
        }
        if (!context.id().isDefault() && context.settings().backends().size() > 1) {
            return Optional.of("of several backends, only that of 'connection' is archived");
        }
        SecretPaths secrets = configuration.model().secretPaths();
        if (!secrets.hasDefaults() && secrets.secret().isEmpty()) {
            return Optional.of("the archive is turned off by the model's default-secrets; 'trimtab models secrets "
                    + configuration.model().id().name() + "' turns it on");
        }
        return archive.isWritable()
                ? Optional.empty()
                : Optional.of("the archive starts when all nodes of the cluster are upgraded");
    }

    /** Adds the users whom the device's events have named before the running comparison. */
    public void noteAuthors(Authors more) {
        authors = authors.and(more);
    }

    /**
     * Reads the whole device if that is due, and gives the answer to a comparison's reads. After a failure the comparison reads by itself.
     *
     * @param isCheck whether the comparison applies the drift policy, as the periodic one does
     */
    public void read(TargetSnapshot confirmed, boolean isCheck, DeviceReads reads) {
        Instant now = context.clock().instant();
        boolean isPeriodic = isCheck
                && !isWithin(lastCheck, context.connection().drift().interval().dividedBy(2), now);
        long requested = requests.get();
        // A new session may follow a restart that has emptied the device. One such session in a pause is read at once.
        long connection = backend.session();
        boolean isBack = connection != session && failures == 0 && !isWithin(lastReturn, PAUSE, now);
        if ((requested == served && !isBack && isWithin(lastRead, pause(isPeriodic), now))
                || whyOff(confirmed).isPresent()) {
            return;
        }
        lastRead = now;
        lastCheck = isPeriodic ? now : lastCheck;
        var written = new OwnWrites(Set.copyOf(writes));
        try {
            TargetSnapshot given = context.state().withImports(confirmed);
            List<Backend.Reading> answer = backend.read(Path.ROOT);
            var digest = new Digest(LastComparison.digest(answer), confirmed.revision(), backend.login());
            pending = new Pending(
                    digest, given, digest.equals(known) ? null : decode(answer, given), requested, connection, written);
            reads.assumeWhole(answer);
        } catch (BackendRefusedException | BackendUnavailableException | RuntimeException e) {
            served = requested;
            boolean isTooLarge =
                    AnswerMemory.ofJob().filter(AnswerMemory::wasTooLarge).isPresent();
            fail(
                    isTooLarge ? AnswerMemory.TOO_LARGE : "the device does not give its whole configuration",
                    confirmed,
                    e);
        }
    }

    /** Whether a pause is still running. A clock that was set back ends the pause. */
    static boolean isWithin(Instant start, Duration pause, Instant now) {
        return !now.isBefore(start) && now.isBefore(start.plus(pause));
    }

    private Duration pause(boolean isPeriodic) {
        if (failures > 1) {
            return RETRY.withoutJitter(failures - 1);
        }
        return isPeriodic ? Duration.ZERO : PAUSE;
    }

    /**
     * Decodes the answer for the root, unless it is incomplete. Some devices answer for their root with less than they have, which would
     * pass for drift and be archived.
     */
    private DeviceConfiguration decode(List<Backend.Reading> answer, TargetSnapshot given)
            throws BackendRefusedException, BackendUnavailableException {
        var reads = new DeviceReads(context.state(), backend);
        reads.assumeWhole(answer);
        DeviceConfiguration found = DeviceConfiguration.of(given, reads, context.state(), context.isIncluded(given));
        if (!found.notUnderstood().isEmpty()) {
            throw new BackendRefusedException(found.notUnderstood());
        }
        PresentTree shown = reads.whole(given);
        for (Match top : Nodes.tops(given)) {
            Instance at = top.instance();
            if (at.schema().kind() == SchemaNode.Kind.CONTAINER
                    && shown.tree().readNode(at.id()).isEmpty()
                    && reads.has(at, given)) {
                throw new BackendRefusedException("its answer for the root lacks " + at.path());
            }
        }
        return found;
    }

    /** Takes the configuration that the import of an observed device has read. */
    public void offer(TargetSnapshot stored, DeviceConfiguration found) throws BackendUnavailableException {
        if (whyOff(stored).isEmpty()) {
            HashCode answer = Hashing.sha256().hashUnencodedChars(found.json() + found.foreign());
            var digest = new Digest(answer, stored.revision(), backend.login());
            lastRead = context.clock().instant();
            pending = new Pending(
                    digest,
                    stored,
                    digest.equals(known) ? null : found,
                    requests.get(),
                    backend.session(),
                    OwnWrites.NONE);
        }
    }

    /** Forgets an answer that was not stored. */
    public void drop() {
        pending = null;
    }

    /**
     * Ends a comparison whose result counts.
     *
     * @param recent those whom the device has named since it began
     * @return the time after which another comparison has to follow, because this one has not read the edits that are known of
     */
    public Optional<Duration> store(Authors recent) {
        Pending read = pending;
        if (read == null) {
            return lookAgain();
        }
        served = read.requests();
        lastReturn = session != 0 && session != read.session() ? lastRead : lastReturn;
        session = read.session();
        try {
            List<Instant> announced = edits.announcements();
            Optional<DeviceVersion.Content> next = Optional.ofNullable(read.found())
                    .flatMap(found -> new NextVersion(context, archive, read.given(), read.writes(), restless)
                            .of(new NextVersion.Read(
                                    found, read.digest().login(), backend.habits(), authors.and(recent), announced)));
            // The text comes first, so that the time of a version finds its text.
            texts.fetch(read.given(), next.isPresent(), lastRead);
            next.ifPresent(content -> {
                if (content.deviceEdits().stream().anyMatch(edit -> isUnmanaged(edit.path(), read.given()))) {
                    edits.announce();
                }
                archive.add(context.id().target(), content);
                edits.archived(announced);
            });
            if (read.found() != null || isDoubted) {
                TargetId target = context.id().target();
                isDoubted = archive.versionAt(target, context.log().addedBy(target), Instant.MAX)
                        .filter(DeviceVersion::isDoubted)
                        .isPresent();
            }
        } catch (RuntimeException e) {
            fail("the version could not be stored", read.given(), e);
            return Optional.empty();
        }
        known = restless.areWatched() ? null : read.digest();
        authors = Authors.NONE;
        writes.removeAll(read.writes().all());
        failures = 0;
        status = new Status(lastRead, "");
        return Optional.empty();
    }

    /** Whether no comparison shows an edit as drift. What the device adds by itself to a new entry is no edit. */
    private boolean isUnmanaged(Path node, TargetSnapshot given) {
        return !context.policy().isExclusive()
                && Nodes.at(given, node).isEmpty()
                && !Nodes.isWithin(node, Set.copyOf(context.records().memory().paths(DeviceMemory.Kind.ADDED)));
    }

    private Optional<Duration> lookAgain() {
        Instant now = context.clock().instant();
        if ((authors.equals(Authors.NONE) && writes.stream().noneMatch(OwnWrites.Write::isCorrection))
                || failures > 0
                || !isWithin(lastRead, PAUSE, now)
                || now.isBefore(nextLook)) {
            return Optional.empty();
        }
        nextLook = lastRead.plus(PAUSE);
        return Optional.of(Duration.between(now, nextLook).plusSeconds(1));
    }

    private void fail(String problem, TargetSnapshot given, Exception cause) {
        log.atLevel(++failures == 2 ? Level.WARN : Level.DEBUG)
                .addKeyValue("target", context.id())
                .addKeyValue("reason", given.masked(cause.toString()))
                .log("the device is not archived");
        known = null;
        status = new Status(status.checked(), problem);
    }
}
