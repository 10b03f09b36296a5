package dev.trimtab.feature.services.render;

import com.google.common.base.Ascii;
import com.google.common.collect.ListMultimap;
import dev.trimtab.claims.Claim;
import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.claims.RenderInput;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.command.Command;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.feature.services.catalog.Definition;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Words the refusals of one command, and leaves out what its principal may not read. */
record Refusals(Command command, Authorizer authorizer) {
    private static final int CONFLICTS_MAX = 1000;

    static final String RULE = "service";
    static final String KEPT_FOR_PEOPLE =
            "stays without its service, because it has values that a person or a loop has set;"
                    + " delete those first, set what they need in the same transaction, or detach the instance";

    /** A rule and its line mean something only to those who may read the template. */
    FailureException of(RenderException e) {
        boolean readsTemplate = mayRead(
                TargetId.SYSTEM, Definition.entry(e.instance().service()).child("template"));
        return of(e.instance(), readsTemplate ? String.valueOf(e.getMessage()) : e.reason());
    }

    FailureException of(RenderInput instance, String message) {
        return mayRead(instance)
                ? at(instance, message)
                : new Failure.FailedPrecondition("the change breaks " + name(instance) + "; an administrator sees why")
                        .asException();
    }

    private static FailureException at(RenderInput instance, String message) {
        return new Failure.Invalid(
                        instance.target(), List.of(new Violation(instance.path(), RULE, null, message, null)))
                .asException();
    }

    /** Names all conflicts. A refusal has one target, so those of instances elsewhere stand at its root. */
    FailureException of(ListMultimap<TargetId, Conflict> conflicts) {
        List<Worded> all = conflicts.entries().stream()
                .limit(CONFLICTS_MAX)
                .map(one -> word(one.getKey(), one.getValue()))
                .distinct()
                .collect(Collectors.toCollection(ArrayList::new));
        if (conflicts.size() > CONFLICTS_MAX) {
            all.add(new Worded(null, "there are more than these " + CONFLICTS_MAX + " conflicts"));
        }
        TargetId home = all.stream()
                .flatMap(one -> Stream.ofNullable(one.instance()))
                .distinct()
                .max(Comparator.comparing(this::isWritten))
                .map(RenderInput::target)
                .orElse(null);
        if (home == null) {
            return new Failure.FailedPrecondition(
                            all.stream().map(Worded::message).collect(Collectors.joining("; ")))
                    .asException();
        }
        return new Failure.Invalid(
                        home, all.stream().map(one -> one.violation(home)).toList())
                .asException();
    }

    /** @param instance null if the principal may read none that has a part in the conflict */
    private record Worded(@Nullable RenderInput instance, String message) {
        Violation violation(TargetId home) {
            return new Violation(
                    instance != null && instance.target().equals(home) ? instance.path() : Path.ROOT,
                    RULE,
                    null,
                    message,
                    null);
        }
    }

    private Worded word(TargetId target, Conflict conflict) {
        Claim own = conflict.claim();
        String place = place(target, own.node().path());
        String message = switch (conflict) {
            case Conflict.WithService(Slot slot, var _, Claim other)
            when !slot.isLeaf() && own.by().instance().equals(other.by().instance()) ->
                "conflict at " + place + ": " + owner(own)
                        + " makes this entry twice, at different positions; give one of them another name";
            case Conflict.WithService(Slot slot, var _, Claim other) ->
                "conflict at " + place + ": " + owner(own) + " wants " + value(target, slot, own.value(), "one")
                        + ", and " + owner(other) + " wants " + value(target, slot, other.value(), "another");
            case Conflict.WithPerson(Slot slot, var _, String value) ->
                "conflict at " + place + ": " + owner(own) + " wants " + value(target, slot, own.value(), "one")
                        + ", and a person has set " + value(target, slot, value, "another")
                        + "; change or delete that value in the same transaction, or adopt it while both agree";
            case Conflict.OtherCase(var _, Path other, Optional<Claim> by) ->
                "conflict at " + place + ": " + owner(own) + " wants it, and "
                        + by.map(this::owner).orElse("a person") + " has " + place(target, other)
                        + " in another case of the same choice";
            case Conflict.MissingParent(var _, Path parent) ->
                owner(own) + " needs " + place(target, parent) + ", which would not exist" + item(own);
            case Conflict.OutdatedParent(var _, Path parent) ->
                owner(own) + " needs " + place(target, parent)
                        + ", which is outdated; an administrator has to redeploy its service first";
            case Conflict.NotApplicable _ -> owner(own) + " wants " + place + ", whose 'when' would be false";
            case Conflict.Overridden _ ->
                owner(own) + " cannot remove " + place
                        + " while that is overridden; an administrator can end the override, or detach the instance";
            case Conflict.WrongSide(var _, SortKeys.Side side) ->
                owner(own) + " wants " + place + (side.isBefore() ? " before " : " after ")
                        + place(target, side.neighbour().path()) + ", and a person or another rule puts it elsewhere";
            case Conflict.OtherOrder _ ->
                "conflict at " + place + ": " + owner(own)
                        + " wants one order of this list, and another instance or rule wants another";
            case Conflict.UnknownPosition(var _, NodeKey other) ->
                owner(own) + " cannot tell whether " + place + " returns before or after " + place(target, other.path())
                        + "; put it in its place in the same transaction, or set service/mode to detached first, so that it comes as a new entry";
            case Conflict.InOwnedList(var _, NodeKey member, Optional<Claim> by) ->
                "conflict at " + place + ": " + owner(own) + " owns the whole list, and "
                        + by.map(this::owner).orElse("a person") + " wants "
                        + (mayRead(target, member.path()) ? member.name().substring(1) : "another entry") + " in it";
            case Conflict.Reordered _ -> owner(own) + " decides the order of " + place + "; change the instance";
        };
        Stream<Claim> both =
                conflict instanceof Conflict.WithService two ? Stream.of(own, two.other()) : Stream.of(own);
        return both.map(claim -> claim.by().instance())
                .filter(this::mayRead)
                .max(Comparator.comparing(this::isWritten))
                .map(instance -> new Worded(instance, message))
                .orElseGet(() -> new Worded(null, message));
    }

    boolean isWritten(RenderInput instance) {
        Path path = instance.path();
        return command.operations().stream()
                .anyMatch(one -> one.target().equals(instance.target()) && path.contains(one.path()));
    }

    /** Otherwise an enterprise could take over what the operator has on a shared target, or leave values there for good. */
    void requireMayTransfer(TargetId target, Claim claim) {
        Path path = claim.node().path();
        if (!command.is(Trait.AUTOMATIC)
                && command.mustPass(Check.RIGHTS)
                && !authorizer
                        .effective(command.principal(), command.right(), target)
                        .allows(path)) {
            throw new Failure.Denied(command.principal().subject() + " cannot adopt or detach the values of "
                            + (mayRead(claim.by().instance()) ? name(claim.by().instance()) : "this instance")
                            + ": that needs the right to change "
                            + (mayRead(target, path) ? place(target, path) : "each of them"))
                    .asException();
        }
    }

    /** Says which instance the first violation of a target comes from, if one does. */
    void requireValid(TargetId target, List<Violation> violations, Claims claims, List<Path> inUse) {
        if (violations.isEmpty()) {
            return;
        }
        Path path = violations.getFirst().path();
        if (!mayRead(target, path)) {
            if (inUse.stream().anyMatch(entry -> entry.contains(path))) {
                throw new Failure.FailedPrecondition(
                                "somebody has added values to the output that would go, at a path that you may not see; an administrator has to delete those first, or detach the instance")
                        .asException();
            }
            return;
        }
        inUse.stream()
                .filter(entry -> entry.contains(path))
                .findFirst()
                .map(entry -> new Violation(entry, RULE, null, KEPT_FOR_PEOPLE, null))
                .or(() -> Stream.iterate(path, at -> !at.isRoot(), Path::parent)
                        .flatMap(at -> Stream.ofNullable(claims.winner(NodeKey.of(at))))
                        .findFirst()
                        .map(claim ->
                                new Violation(claim.node().path(), RULE, null, "is made by " + owner(claim), null)))
                .ifPresent(cause -> {
                    throw new Failure.Invalid(
                                    target,
                                    Stream.concat(violations.stream(), Stream.of(cause))
                                            .toList())
                            .asException();
                });
    }

    String place(TargetId target, Path path) {
        return mayRead(target, path) ? path + " of target " + target : "a path that you may not see";
    }

    private String value(TargetId target, Slot slot, String value, String which) {
        if (!slot.isLeaf()) {
            return which + " position";
        }
        return mayRead(target, slot.at().path()) && !slot.isSecret(value)
                ? "'" + Ascii.truncate(value, 80, "...") + "'"
                : which + " value";
    }

    private String owner(Claim claim) {
        RenderInput instance = claim.by().instance();
        return name(instance) + (mayRead(instance) ? " (rule '" + claim.by().rule() + "')" : "");
    }

    /** Names the entry of the instance that a claim comes from. */
    private String item(Claim claim) {
        return claim.by().item().isEmpty() || !mayRead(claim.by().instance())
                ? ""
                : "; check the values of its " + claim.by().item();
    }

    private String name(RenderInput instance) {
        return instance.describe(command.principal(), authorizer);
    }

    boolean isAdministrator() {
        return authorizer
                .decide(command.principal(), Action.ADMIN, TargetId.SYSTEM)
                .isEverything();
    }

    boolean mayRead(RenderInput instance) {
        return instance.isVisibleTo(command.principal(), authorizer);
    }

    boolean mayRead(TargetId target, Path path) {
        return authorizer.decide(command.principal(), Action.READ, target).access(path) != PolicyDecision.Access.NONE;
    }
}
