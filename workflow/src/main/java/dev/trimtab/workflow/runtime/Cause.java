package dev.trimtab.workflow.runtime;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.trimtab.core.authz.Actor;
import dev.trimtab.core.authz.Principal;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What has led to an instance.
 *
 * @param requester whose request or change began it all
 * @param account of the requester, as in {@link Actor}
 * @param workflows how many instances of each workflow have started each other since, by a change or by {@code run}
 * @param starter null unless somebody has started this very instance
 * @param terms null for an instance of data format 7 or earlier
 * @param trace the W3C {@code traceparent} of the change that has triggered it; null if there is none
 */
public record Cause(
        String requester,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String account,
        Map<String, Integer> workflows,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Starter starter,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable WriteTerms terms,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String trace) {
    /**
     * Whose rights an instance depends on, with the groups that they had then.
     *
     * @param isAuthor whether it makes only their own change, in their name. They may then see and steer it without rights to its workflow
     */
    public record Starter(String subject, Set<String> groups, String method, boolean isAuthor) {
        Principal principal() {
            return new Principal(subject, groups, method);
        }
    }

    Cause startedBy(Principal principal, boolean isAuthor) {
        return new Cause(
                requester,
                account,
                workflows,
                new Starter(principal.subject(), principal.groups(), principal.method(), isAuthor),
                terms,
                trace);
    }

    Cause on(@Nullable WriteTerms other) {
        return new Cause(requester, account, workflows, starter, other, trace);
    }

    Cause inTrace(@Nullable String parent) {
        return new Cause(requester, account, workflows, starter, terms, parent);
    }

    /** An instance that was running at the upgrade keeps its consent to the kinds of effects that existed before. */
    WriteTerms termsOrEarlier() {
        return terms == null ? WriteTerms.of(EarlierWorkflows.CONSENT) : terms;
    }

    /** Whether the instance makes the deferred change of a step of the workflow with this subject. */
    boolean isOfStepOf(String subject) {
        return starter != null
                && starter.method().equals(Workflow.METHOD)
                && starter.subject().equals(subject);
    }

    boolean isOwnOf(Principal principal) {
        return starter != null
                && starter.isAuthor()
                && starter.subject().equals(principal.subject())
                && starter.principal().hasAccount() == principal.hasAccount();
    }

    /** Most instances of one workflow in a chain for a trigger to start another. A longer chain is taken for a loop. */
    public static final int ROUNDS_MAX = 3;

    public Cause {
        workflows = Map.copyOf(workflows);
    }

    public static Cause by(String requester) {
        return by(new Actor(requester, null));
    }

    static Cause by(Actor requester) {
        return new Cause(requester.name(), requester.account(), Map.of(), null, WriteTerms.NONE, null);
    }

    boolean isRequestOf(Principal principal) {
        return principal.actor().isSameAs(new Actor(requester, account));
    }

    /** The cause of whatever an instance starts. */
    static Cause of(Instance instance) {
        Map<String, Integer> workflows = new HashMap<>(instance.cause().workflows());
        workflows.merge(instance.workflow(), 1, Integer::sum);
        return new Cause(
                instance.cause().requester(),
                instance.cause().account(),
                workflows,
                null,
                WriteTerms.NONE,
                instance.cause().trace());
    }

    boolean isLoopFor(String workflow) {
        return workflows.getOrDefault(workflow, 0) >= ROUNDS_MAX;
    }
}
