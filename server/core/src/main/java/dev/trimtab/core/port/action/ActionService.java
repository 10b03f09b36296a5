package dev.trimtab.core.port.action;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.admission.AdmissionChain;
import dev.trimtab.core.admission.Call;
import dev.trimtab.core.admission.Control;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.audit.Audit;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.core.port.audit.AuditEvent.Outcome;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.SchemaAction;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The one way in for calls of YANG actions and RPCs. Thread-safe. */
public final class ActionService {
    /** Most bytes of an input, as JSON. */
    public static final int INPUT_BYTES_MAX = 256 << 10;

    /** Most bytes of an output, as JSON. */
    public static final int OUTPUT_BYTES_MAX = 1 << 20;

    /** How long a handler may take. */
    public static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final byte[] NOTHING = "{}".getBytes(StandardCharsets.UTF_8);

    private final Actions actions = new Actions();
    private final ReadService reads;
    private final Authorizer authorizer;
    private final AdmissionChain admission;
    private final Audit audit;
    private final TimedCalls calls;

    public ActionService(
            ReadService reads, Authorizer authorizer, AdmissionChain admission, Audit audit, Duration timeout) {
        this.reads = reads;
        this.authorizer = authorizer;
        this.admission = admission;
        this.audit = audit;
        this.calls = new TimedCalls(timeout);
    }

    /**
     * An action of one node, as a reader sees it.
     *
     * @param path of the action on that node
     * @param mayCall whether the policy lets the reader call it
     */
    public record Offer(SchemaAction action, Path path, boolean mayCall, boolean isImplemented) {}

    /** The registry of handlers. */
    public Actions actions() {
        return actions;
    }

    /**
     * The actions of a node.
     *
     * @throws FailureException with {@code NotFound} if it has some and is absent or hidden
     */
    public List<Offer> offers(Principal principal, TargetId target, Path node) {
        VisibleTarget visible = withNode(reads.read(principal, Action.READ, target), node);

        return visible.resolve(node).schema().actions().stream()
                .map(action -> ActionPlace.of(visible, node.child(action.name())))
                .map(place -> new Offer(
                        place.action(),
                        place.path(),
                        mayCall(principal, target, place),
                        actions.find(place.target(), place.action()).isPresent()))
                .toList();
    }

    /**
     * Calls an action and waits for it. The audit log gets the call or its refusal, without input and output.
     *
     * @param path of the node, and then the action's name
     * @param input the members of the input; no bytes for none
     * @param strict whether the output is RFC 7951 to the letter, or has plain names
     * @return the members of the output as JSON, with its secrets masked unless the principal may reveal them, or they are an entry's outputs
     * @throws FailureException with {@code Unsupported} if nobody implements the action, and with what its handler says
     */
    public byte[] call(Principal principal, TargetId target, Path path, Value.Json input, boolean strict) {
        return call(principal, target, path, input, strict, false);
    }

    /** The same, asking for an approval if the call needs one and {@code requestsApproval} is set. The refusal then names the request. */
    public byte[] call(
            Principal principal,
            TargetId target,
            Path path,
            Value.Json input,
            boolean strict,
            boolean requestsApproval) {
        Outcome outcome = Outcome.FAILED;
        String what = "call " + target + " " + path;
        try {
            Prepared prepared = prepare(principal, allowed(principal, target, path), input);
            Call.Place written = prepared.written();
            what += (written == null ? "" : " at " + written.target() + " " + written.path())
                    + (prepared.isDryRun() ? " (dry run)" : "");
            if (written != null
                    && !authorizer
                            .decide(principal, Action.WRITE, written.target())
                            .allows(written.path())) {
                throw new Failure.Denied(principal.subject() + " may not write " + written.path() + " of target "
                                + written.target())
                        .asException();
            }
            byte[] output = run(prepared, strict, requestsApproval);
            outcome = Outcome.DONE;
            return output;
        } catch (FailureException e) {
            boolean isHidden = e.failure() instanceof Failure.NotFound && !mayCall(principal, target, path);
            outcome = isHidden ? Outcome.DENIED : Outcome.of(e.failure());
            throw e;
        } finally {
            audit.record(new AuditEvent(principal, AuditEvent.Action.CALL, what, outcome));
        }
    }

    /** Outputs are for whoever may write their entry. A workflow gets none, since its instances keep what they get. */
    private boolean mayCall(Principal principal, TargetId target, ActionPlace place) {
        return place.action().givesOutputs()
                ? principal.source().is(Source.Trait.INTERACTIVE)
                        && authorizer
                                .decide(principal, Action.WRITE, target)
                                .allows(place.node().path())
                : mayCall(principal, target, place.path());
    }

    private boolean mayCall(Principal principal, TargetId target, Path path) {
        return authorizer
                .delegated(principal, Action.CALL, target, path)
                .orElseGet(
                        () -> authorizer.decide(principal, Action.CALL, target).allows(path));
    }

    /** A node with actions may exist only in the state of a device. */
    private VisibleTarget withNode(VisibleTarget visible, Path node) {
        boolean isMissing = visible.model()
                        .root()
                        .descendant(node)
                        .filter(schema -> !schema.actions().isEmpty())
                        .isPresent()
                && !ActionPlace.exists(visible, visible.resolve(node));
        return isMissing ? reads.withState(visible, node) : visible;
    }

    private ActionPlace allowed(Principal principal, TargetId target, Path path) {
        ActionPlace place = ActionPlace.of(
                withNode(
                        reads.toward(principal, target, path).orElseThrow(() -> Targets.notFound(target)),
                        path.isRoot() ? path : path.parent()),
                path);
        if (!mayCall(principal, target, place)) {
            throw new Failure.Denied(principal.subject() + " may not call " + place.path() + " of target " + target
                            + (place.action().givesOutputs()
                                    ? ": outputs are for the users and programs that may write their entry"
                                    : ""))
                    .asException();
        }
        admission.require(new Control(Control.Kind.CALL, principal, principal.subject(), Duration.ZERO));
        return place;
    }

    /** A call whose input is valid. */
    private record Prepared(
            ActionPlace place, ActionHandler handler, ActionCall call, Value.Json given, Call.@Nullable Place written) {
        boolean isDryRun() {
            return handler.isDryRun(call);
        }
    }

    private Prepared prepare(Principal principal, ActionPlace place, Value.Json input) {
        SchemaAction action = place.action();
        ActionHandler handler = actions.find(place.target(), action)
                .orElseThrow(() -> new Failure.Unsupported("nothing implements action " + action.path() + " of target "
                                + place.target().target() + ": no feature, no plugin of its model and no adapter")
                        .asException());
        if (input.text().length > INPUT_BYTES_MAX) {
            throw new Failure.Malformed(place.path(), "the input has more than " + INPUT_BYTES_MAX + " bytes")
                    .asException();
        }
        Value.Json given = input.text().length == 0 ? new Value.Json(NOTHING, false) : input;
        JsonNode valid = place.input(given);
        place.rules(action.output()); // An output that cannot be checked is found before anything is done.
        var call =
                new ActionCall(principal, place.target().target(), place.node().path(), action, valid);
        return new Prepared(place, handler, call, given, handler.writes(call).orElse(null));
    }

    private byte[] run(Prepared prepared, boolean strict, boolean requestsApproval) {
        ActionPlace place = prepared.place();
        ActionHandler handler = prepared.handler();
        ActionCall call = prepared.call();
        Runnable refund = prepared.isDryRun()
                ? () -> {}
                : admission.admit(new Call(
                        call.principal(),
                        call.target(),
                        place.target().model().id(),
                        place.path(),
                        call.input().toString(),
                        place.maskedInput(prepared.given()),
                        requestsApproval,
                        prepared.written()));
        JsonNode output;
        try {
            output = calls.run(handler, call);
        } catch (FailureException e) {
            if (handler.isIdempotent() || didNothing(e.failure())) {
                refund.run();
            }
            throw e;
        }
        boolean isNone = output == null || output.isNull() || output.isMissingNode();
        return output(call, place, isNone ? NOTHING : String.valueOf(output).getBytes(StandardCharsets.UTF_8), strict);
    }

    private static boolean didNothing(Failure failure) {
        return failure instanceof Failure.FailedPrecondition
                || failure instanceof Failure.Unavailable
                || failure instanceof Failure.Throttled;
    }

    private byte[] output(ActionCall call, ActionPlace place, byte[] json, boolean strict) {
        if (json.length > OUTPUT_BYTES_MAX) {
            throw call.faultyOutput("has more than " + OUTPUT_BYTES_MAX + " bytes");
        }
        Principal principal = call.principal();
        TargetId target = call.target();
        SchemaNode schema = place.action().output();
        // The output may refer to what the action has made.
        TargetView now = reads.find(principal, Action.READ, target)
                .map(VisibleTarget::view)
                .filter(view -> view.model().equals(place.visible().model()))
                .orElse(place.visible().view());
        Visibility shown = place.action().givesOutputs()
                ? Visibility.ALL
                : authorizer.visibility(PolicyDecision.EVERYTHING, principal, target, schema);
        try {
            return place.checked(schema, new Value.Json(json, false), now, strict, shown);
        } catch (FailureException e) {
            throw call.faultyOutput("does not fit the model: " + e.failure().message());
        }
    }
}
