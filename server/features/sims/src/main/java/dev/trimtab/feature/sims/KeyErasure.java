package dev.trimtab.feature.sims;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Throwables;
import com.google.common.collect.Lists;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.BlockedException;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.port.action.ActionCall;
import dev.trimtab.core.port.action.ActionHandler;
import dev.trimtab.core.port.action.ActionService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.feature.sims.erasure.Erasures;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.service.BackendService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** The action {@code erase-sim-keys} of a site: removes the secrets of retired cards, waits for the core, and erases them from the past. */
final class KeyErasure implements ActionHandler {

    private static final Duration WAIT = Duration.ofSeconds(15);

    /** Shortly before the server gives up on an action. */
    private static final Duration ANSWER_WITHIN = ActionService.TIMEOUT.minusSeconds(3);

    private static final int CARDS_OF_ONE_TRANSACTION = 2_500;
    private static final int LISTED_MAX = 20;

    private static final String GOES_ON =
            "the history is long, and the work goes on; make the same call again to wait for it";

    private static final List<String> REMAINS = List.of(
            "Backups that were taken before still have the keys, and a restore of one brings them back. Take a new backup, and delete the earlier ones.",
            "If the target is in Git, earlier commits and open branches have the keys, sealed. Whoever has the repository and the sealing key can read them, and a git revert or a merge brings them back.",
            "A core keeps keys that Trimtab does not know as its own: those that it had before the import, or got after a backup that was since restored. Delete such subscribers at the core.",
            "The Raft log of each node has them, encrypted, until it is compacted. It is in no backup, and no request reads it.");

    private final Kernel kernel;
    private final BackendService backendService;
    private final Erasures erasures;

    /** At most one erasure runs for each target. */
    private final Map<TargetId, Running> running = new ConcurrentHashMap<>();

    private record Running(Path site, JsonNode input, Future<JsonNode> output) {}

    KeyErasure(Kernel kernel, BackendService backendService, Erasures erasures) {
        this.kernel = kernel;
        this.backendService = backendService;
        this.erasures = erasures;
    }

    /** A long history takes longer than an action may. Then the work goes on, and the same call again waits for it. */
    @Override
    public JsonNode call(ActionCall call) {
        erasures.requireRight(call.principal(), call.target());
        Running work = running.compute(
                call.target(), (_, known) -> known == null || known.output().isDone() ? start(call) : known);
        if (!work.site().equals(call.path()) || !work.input().equals(call.input())) {
            throw new Failure.Throttled("another erasure of target " + call.target() + " is under way", WAIT)
                    .asException();
        }
        try {
            return work.output().get(ANSWER_WITHIN.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException _) {
            throw new Failure.ActionFailed(GOES_ON, true).asException();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new Failure.ActionFailed(GOES_ON, true).asException();
        } catch (ExecutionException e) {
            Throwables.throwIfUnchecked(Objects.requireNonNullElse(e.getCause(), e));
            throw new IllegalStateException(e);
        }
    }

    @Override
    public boolean isDryRun(ActionCall call) {
        return !call.input().path("confirm").asBoolean();
    }

    @Override
    public boolean isIdempotent() {
        return true;
    }

    private Running start(ActionCall call) {
        var task = new FutureTask<>(() -> run(call));
        Thread.ofVirtual().name("trimtab-erasure").start(task);
        return new Running(call.path(), call.input(), task);
    }

    private JsonNode run(ActionCall call) {
        Principal principal = call.principal();
        TargetId target = call.target();
        VisibleTarget visible = kernel.reads().read(principal, Action.READ, target);
        var site = new SiteCards(
                visible,
                Objects.requireNonNull(call.path().elements().getFirst().keys().get("site-id")));
        var cards = new ErasedCards(visible, site, new CardHistory(kernel.store(), target));
        cards.choose(
                call.input().path("card").valueStream().map(JsonNode::asText).toList());

        if (isDryRun(call)) {
            return output(false, cards, erasures.find(principal, target, cards.places(), KeyErasure::isK));
        }
        erasures.requireNoOwner(principal, target, cards.places());
        removeSecrets(principal, target, cards.configured());
        try {
            return output(true, cards, erasures.erase(principal, target, cards.places(), KeyErasure::isK));
        } catch (FailureException e) {
            throw e.failure() instanceof Failure.FailedPrecondition(String why, var _)
                            && !cards.configured().isEmpty()
                    ? new Failure.FailedPrecondition(
                                    "the keys have left the configuration, and are not erased yet: " + why)
                            .asException()
                    : e;
        }
    }

    /** Many cards may share an OP or an OPc, and an MSISDN is given out again. */
    private static boolean isK(Path leaf) {
        return leaf.elements().getLast().name().equals("k");
    }

    /** An ordinary change, so that rights, approvals, locks and Git have their say, and the core is told. */
    private void removeSecrets(Principal principal, TargetId target, List<Path> cards) {
        CommitResult last = null;
        for (List<Path> some : Lists.partition(cards, CARDS_OF_ONE_TRANSACTION)) {
            List<Operation> operations = new ArrayList<>();
            for (Path card : some) {
                operations.add(new Operation.Require(
                        target, card.child("status"), new Operation.Condition(0, KeyErasure::unlessRetired)));
                operations.add(new Operation.Delete(target, card.child("keys")));
                operations.add(new Operation.Delete(target, card.child("msisdn")));
            }
            last = commit(new Command(
                    principal, operations, "erasure of the keys of retired SIM cards", "", Map.of(), false));
        }
        if (last != null && last.index() > 0) {
            backendService.results().await(last, WAIT, principal, false);
        }
    }

    private static Optional<Failure> unlessRetired(
            Instance at, @Nullable NormalizedNode status, @Nullable NormalizedNode annotations) {
        return status != null && SiteCards.RETIRED.equals(status.body())
                ? Optional.empty()
                : Optional.of(new Failure.FailedPrecondition(at.path().parent() + " is no longer retired"));
    }

    private CommitResult commit(Command command) {
        try {
            return kernel.transactions().commit(command);
        } catch (FailureException e) {
            if (e instanceof BlockedException || e.failure() instanceof Failure.ApprovalRequired) {
                String why = e.failure() instanceof Failure.ApprovalRequired
                        ? "that needs an approval"
                        : e.failure().message();
                throw new Failure.FailedPrecondition("the keys cannot be removed from the configuration: " + why
                                + ". Delete keys and msisdn of the cards in the usual way, then erase again")
                        .asException();
            }
            throw e;
        }
    }

    private static JsonNode output(boolean isErased, ErasedCards cards, Erasures.Found found) {
        ObjectNode output = Json.object()
                .put("erased", isErased)
                .put("cards", cards.count())
                .put("transactions", found.transactions().size());
        ArrayNode also = output.putArray("also");
        some(cards.earlier().stream().map(place -> "the history of " + place + ", which had the same IMSI"), also);
        some(found.copies().stream().map(place -> "the history of " + place + ", which had a copy"), also);
        some(found.drafts().stream(), also);
        ArrayNode remains = output.putArray("remains");
        some(
                cards.inUse().stream()
                        .map(
                                place -> place
                                        + " has or had the same IMSI, and is not erased: it still has keys, or was another card later."),
                remains);
        if (found.isShared()) {
            remains.add(
                    "Another card has the same K. It keeps it, and so do the copies in services, drafts and workflows.");
        }
        if (!found.unread().isEmpty()) {
            remains.add("Transactions in a model that is no longer served were not read: "
                    + found.unread().size() + ".");
        }
        REMAINS.forEach(remains::add);
        return output;
    }

    private static void some(Stream<String> texts, ArrayNode list) {
        List<String> all = texts.toList();
        all.stream().limit(LISTED_MAX).forEach(list::add);
        if (all.size() > LISTED_MAX) {
            list.add((all.size() - LISTED_MAX) + " more of that kind");
        }
    }
}
