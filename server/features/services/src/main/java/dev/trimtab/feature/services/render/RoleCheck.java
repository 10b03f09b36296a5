package dev.trimtab.feature.services.render;

import dev.trimtab.claims.Claim;
import dev.trimtab.claims.RenderInput;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.command.Command;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.feature.services.catalog.Definition;
import dev.trimtab.model.TargetId;
import java.util.Collection;
import java.util.Set;

/** Keeps what a template reads and writes within the role of its definition. What an instance has already may stay, and may always go. */
record RoleCheck(Authorizer authorizer, Refusals refusals, boolean applies) {

    /** A recovery from Git brings the roles in the same transaction, so the policy does not know them yet. */
    static boolean appliesTo(Command command) {
        return !command.is(Trait.AUTOMATIC) && !command.is(Trait.RESTORES_SERVER);
    }

    void requireMayWrite(Definition definition, TargetId target, Claim claim) {
        if (!applies) {
            return;
        }
        PolicyDecision decision = authorizer.decide(definition.principal(), Action.WRITE, target);
        if (claim.ownsList() && !decision.allows(claim.node().path())) {
            throw refusal(
                    definition,
                    claim.by().instance(),
                    "delete all of " + refusals.place(target, claim.node().path()));
        }
        if (!decision.isEverything() && decision.access(claim.node().path()) == PolicyDecision.Access.NONE) {
            throw refusal(
                    definition,
                    claim.by().instance(),
                    "write " + refusals.place(target, claim.node().path()));
        }
    }

    void requireMayRead(Definition definition, Collection<SchemaNode> reads, InstanceScope scope, Inputs inputs) {
        for (TargetId target : applies ? scope.read() : Set.<TargetId>of()) {
            SchemaNode root = inputs.root(target).schema().node();
            for (SchemaNode node : reads) {
                Action action = node.isSecret() || node.isInSecretList() ? Action.REVEAL : Action.READ;
                if (node.root().equals(root)
                        && !isReadable(node, authorizer.decide(definition.principal(), action, target))) {
                    throw refusal(definition, scope.name(), "read " + refusals.place(target, node.path()));
                }
            }
        }
    }

    /** An expression may look at any entry, so the role needs a leaf in all of them. */
    private static boolean isReadable(SchemaNode node, PolicyDecision decision) {
        return (node.children().isEmpty() && !node.isKey())
                ? decision.allows(node.path())
                : decision.access(node.isKey() ? node.path().parent() : node.path()) != PolicyDecision.Access.NONE;
    }

    private static RenderException refusal(Definition definition, RenderInput instance, String what) {
        return new RenderException(
                instance, "the role '" + definition.role() + "' of service " + definition.name() + " may not " + what);
    }
}
