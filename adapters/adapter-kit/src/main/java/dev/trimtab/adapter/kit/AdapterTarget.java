package dev.trimtab.adapter.kit;

import dev.trimtab.codec.SetExtension;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.proto.gnmi.GetResponse;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.v1.ChangeMarks;
import dev.trimtab.proto.v1.EffectsRequest;
import dev.trimtab.proto.v1.Reminder;
import io.grpc.Context;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One target: its accepted configuration, who is its master, and the way of a Set through the backend. Thread-safe. */
final class AdapterTarget {
    private static final Logger log = LoggerFactory.getLogger(AdapterTarget.class);

    private final TargetId id;
    private final TargetTree tree;
    private final Acceptances.OfTarget file;
    private final Backend backend;
    private final ConfigurationWriter writer;
    private final EffectAnswers effects;
    /** Fair: a Set whose client has given it up must not overtake the one that came after it. */
    private final ReentrantLock lock = new ReentrantLock(true);

    private Term term;
    /** Whether the files tell what was made for the target. Without an accepted configuration they may have been lost. */
    private boolean knowsItsPast;

    private boolean hasConfiguration;
    /** Whether the file lacks the configuration, because that is confidential. */
    private boolean isWithheld;

    private boolean isReminded;
    private boolean isReleased;

    private AdapterTarget(TargetId id, TargetTree tree, Acceptances.OfTarget file, Backend backend, Term term) {
        this.id = id;
        this.tree = tree;
        this.file = file;
        this.backend = backend;
        this.writer = new ConfigurationWriter(tree.served(), backend.takesDefaults());
        this.effects = new EffectAnswers(id, tree, writer);
        this.term = term;
    }

    /**
     * A target as the last run left it; empty if there was none.
     *
     * @param least the term with which a target of this name was released
     */
    static AdapterTarget open(TargetId id, TargetTree tree, Acceptances.OfTarget file, Backend backend, Term least)
            throws IOException {
        Acceptances.Accepted accepted = file.read();
        if (!accepted.json().isEmpty()) {
            tree.candidate(accepted.json()).commit();
        }
        accepted.since().forEach(request -> tree.candidate(request).commit());
        var target = new AdapterTarget(
                id, tree, file, backend, accepted.term().compareTo(least) < 0 ? least : accepted.term());
        target.knowsItsPast = accepted.knowsItsPast();
        target.hasConfiguration = accepted.hasConfiguration();
        target.isWithheld = file.keepsConfiguration() && accepted.knowsItsPast() && !accepted.hasConfiguration();
        return target;
    }

    TargetId id() {
        return id;
    }

    TargetTree tree() {
        return tree;
    }

    /** What was accepted last. */
    Configuration configuration() {
        lock.lock();
        try {
            return writer.write(tree.root().orElse(null));
        } finally {
            lock.unlock();
        }
    }

    /** The target as it is now. */
    TargetView view() {
        return TargetView.of(tree.served(), tree.root().orElse(null), backend.state(id));
    }

    /**
     * Makes one change; returns when the backend accepted all of it and it is on the disk.
     *
     * @param claimed the term of the master that sends it; null if it does not take part in the election
     * @throws BackendException when the backend did not accept it; nothing is changed here
     */
    void set(SetRequest request, @Nullable Term claimed) throws BackendException {
        lock.lock();
        try {
            if (isReleased) {
                throw new BackendUnavailableException("target " + id + " has just been released");
            }
            if (Context.current().isCancelled()) {
                // Its repetition waits already. Behind a slow system, such Sets would pile up faster than they end.
                throw BackendUnavailableException.unfinished("the client has given the Set up");
            }
            if (claimed != null) {
                fence(claimed);
            }
            Optional<Reminder> reminder = SetExtension.reminder(request.getExtensionList());
            if (!hasConfiguration && reminder.filter(Reminder::getDifference).isPresent()) {
                throw new BackendUnavailableException(
                        "the adapter has lost its files and needs the whole configuration");
            }
            if (!knowsItsPast && reminder.isPresent()) {
                remember(request, reminder.get());
            }
            TargetTree.Candidate candidate = tree.candidate(request);
            ChangeMarks marks = marks(request);
            Configuration configuration = writer.write(candidate.root());
            boolean isConfidential = file.keepsConfiguration() && backend.isConfidential(configuration);
            if (reminder.isEmpty() && (isConfidential || (isWithheld && !hasConfiguration && !isWhole(request)))) {
                throw new BackendRefusedException(
                        "an adapter in a process of its own keeps no keys on its disk, and has to get them again after a restart: set connection/exclusive");
            }
            backend.apply(id, configuration, change(request));
            if (isConfidential) {
                file.withhold(term);
            } else {
                file.write(term, request, candidate::json);
            }
            isWithheld = isConfidential;
            candidate.commit();
            effects.accepted(marks.getName());
            hasConfiguration = true;
            knowsItsPast = true;
            log.atInfo().addKeyValue("target", id).addKeyValue("term", term).log("configuration accepted");
        } finally {
            lock.unlock();
        }
    }

    private static boolean isWhole(SetRequest request) {
        return request.getPrefix().getElemCount() == 0
                && (request.getDeleteList().stream().anyMatch(path -> path.getElemCount() == 0)
                        || request.getReplaceList().stream()
                                .anyMatch(update -> update.getPath().getElemCount() == 0));
    }

    private static ChangeInfo change(SetRequest request) {
        ChangeMarks marks = marks(request);
        return new ChangeInfo(
                transaction(request),
                marks.getUndo(),
                marks.getUnconfirmed(),
                marks.getRevision(),
                marks.getDeletedList().stream().map(Path::parse).collect(Collectors.toSet()),
                marks.getReportsDrift(),
                marks.getUndoesImport(),
                Set.copyOf(marks.getTakesOverList()));
    }

    private static ChangeMarks marks(SetRequest request) {
        return SetExtension.changeMarks(request.getExtensionList()).orElse(ChangeMarks.getDefaultInstance());
    }

    private static Optional<TransactionInfo> transaction(SetRequest request) {
        return SetExtension.transaction(request.getExtensionList())
                .map(given -> new TransactionInfo(
                        given.getNumber(),
                        given.getAuthor(),
                        given.getComment(),
                        Instant.ofEpochSecond(
                                given.getTime().getSeconds(), given.getTime().getNanos())));
    }

    /** What a change destroys. Does not wait for a Set. */
    GetResponse effects(EffectsRequest request) {
        return effects.effects(
                request,
                backend.effectAnalyzer()
                        .orElseThrow(() -> new Failure.Unsupported("the adapter names no effects").asException()));
    }

    /** The warnings of a change, and what it leaves without effect. Does not wait for a Set. */
    GetResponse accounting(EffectsRequest request) {
        return effects.accounting(request, backend);
    }

    /** What a Set would change at the systems. Changes nothing. */
    List<Preview> preview(SetRequest request) throws BackendException {
        lock.lock();
        try {
            if (isReleased || !hasConfiguration) {
                throw new BackendUnavailableException("the adapter has not accepted a configuration of " + id + " yet");
            }
            return backend.preview(id, writer.write(tree.candidate(request).root()), change(request));
        } finally {
            lock.unlock();
        }
    }

    /** As {@link #configuration}, but fails while there is none. */
    Configuration accepted() throws BackendUnavailableException {
        lock.lock();
        try {
            if (isReleased || !hasConfiguration) {
                throw new BackendUnavailableException("the adapter has not accepted a configuration of " + id + " yet");
            }
            return configuration();
        } finally {
            lock.unlock();
        }
    }

    /** Any configuration of the model, as the backend would get it. */
    Configuration withDefaults(String json) {
        return new ConfigurationWriter(tree.served(), backend.takesDefaults())
                .write(tree.empty().candidate(json).root());
    }

    Backend backend() {
        return backend;
    }

    /** The deliveries alone. */
    TargetView deliveries() {
        return TargetView.of(tree.served(), null, Deliveries.state(backend.deliveries(id)));
    }

    /** The accounting alone, which is cheaper than all state; see {@link Accounting#state}. */
    TargetView accounting(Path path) {
        return TargetView.of(tree.served(), null, Accounting.state(backend.remarks(id), path));
    }

    /**
     * Carries out a last Set, if that has operations, and forgets the target. Does nothing if a later master has it.
     *
     * @param onReleased gets the last term; called before any other Set is answered
     */
    void release(SetRequest request, @Nullable Term claimed, Consumer<Term> onReleased) throws BackendException {
        lock.lock();
        try {
            if (isReleased || (claimed != null && claimed.compareTo(term) < 0)) {
                return;
            }
            if (request.getDeleteCount() + request.getReplaceCount() + request.getUpdateCount() > 0) {
                set(request, claimed);
                backend.awaitDeletion(id);
            }
            backend.release(id);
            file.delete();
            isReleased = true;
            onReleased.accept(claimed == null ? term : claimed);
            log.atInfo().addKeyValue("target", id).log("target released");
        } finally {
            lock.unlock();
        }
    }

    /** Only the first reminder counts: what later ones add was sent to this very process. Source: ADR 37. */
    private void remember(SetRequest request, Reminder reminder) {
        if (reminder.getEarlierCount() == 0) { // a new target: it begins with an empty configuration
            file.write(
                    term, SetRequest.newBuilder().setPrefix(request.getPrefix()).build(), tree::json);
            knowsItsPast = true;
            hasConfiguration = true;
        } else if (!isReminded) {
            backend.remind(id, earlier(request, reminder));
            isReminded = true;
        }
    }

    private List<Configuration> earlier(SetRequest request, Reminder reminder) {
        var past = tree.empty();
        past.candidate(request).commit();
        List<Configuration> earlier = new ArrayList<>();
        List<SetRequest> way = new ArrayList<>();
        for (SetRequest back : reminder.getEarlierList()) {
            way.add(back);
            try {
                past.candidate(way).commit();
                earlier.add(writer.write(past.root().orElse(null)));
                way.clear();
            } catch (FailureException e) {
                log.atWarn()
                        .addKeyValue("target", id)
                        .log("an earlier configuration does not fit the model and is passed over");
            }
        }
        return earlier;
    }

    /** A larger term is kept before anything else is done, so that its predecessor is refused even if this Set fails. */
    private void fence(Term claimed) {
        int order = claimed.compareTo(term);
        if (order < 0) {
            throw new Failure.Denied("election id " + claimed + " is smaller than " + term + ", the present master's")
                    .asException();
        }
        if (order > 0) {
            if (isWithheld) {
                file.withhold(claimed);
            } else {
                file.write(claimed, SetRequest.getDefaultInstance(), () -> knowsItsPast ? tree.json() : "");
            }
            term = claimed;
        }
    }
}
