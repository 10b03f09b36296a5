package dev.trimtab.access.policy;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the Rego policy, with the roles and bindings that are configured now. Thread-safe.
 *
 * <p>A decision depends on what is asked and on what is configured, and is kept for as long as both stay the same. When the policy cannot be
 * evaluated nobody is let in, and nobody is told that something does not exist: the answer is that the server is unavailable.
 */
public final class PolicyAuthorizer implements AlarmAuthorizer {
    /** Most decisions kept; one is needed per set of groups, subject, action and target in use. */
    private static final int DECISIONS_MAX = 100_000;

    private static final Duration RETRY = Duration.ofSeconds(5);
    private static final Logger log = LoggerFactory.getLogger(PolicyAuthorizer.class);

    private final PolicyEngine engine;
    private final AccessSettings settings;
    private final Targets targets;
    private final Duration keptFor;
    private final AtomicBoolean failing = new AtomicBoolean();
    private final TargetId unnamed = new TargetId("any-" + UUID.randomUUID());
    private volatile InForce inForce;

    private record Asked(String subject, Set<String> groups, Action action, TargetId target, Optional<ModelId> model) {}

    /** The present rules, with their cached decisions. */
    private record InForce(AccessRules rules, Cache<Asked, PolicyDecision> decisions) {}

    /** @param keptFor how long a decision is good at most; what is configured here ends it earlier */
    PolicyAuthorizer(PolicyEngine engine, Targets targets, Duration keptFor) {
        this.engine = engine;
        this.settings = new AccessSettings(targets);
        this.targets = targets;
        this.keptFor = keptFor;
        this.inForce = with(AccessRules.NONE);
    }

    /** Decides in this process. Takes some 0.7 s when the process has just started. */
    public static PolicyAuthorizer inProcess(Targets targets) {
        return new PolicyAuthorizer(WasmEngine.bundled(), targets, Duration.ofDays(1));
    }

    /** Leaves the decisions to an Open Policy Agent server. */
    public static PolicyAuthorizer at(OpaSettings opa, Targets targets) {
        return new PolicyAuthorizer(new OpaServer(opa), targets, opa.keptFor());
    }

    private InForce with(AccessRules rules) {
        return new InForce(
                rules,
                CacheBuilder.newBuilder()
                        .maximumSize(DECISIONS_MAX)
                        .expireAfterWrite(keptFor)
                        .build());
    }

    @Override
    public PolicyDecision decide(Principal principal, Action action, TargetId target) {
        Optional<LoadedModel> model = targets.findLoaded(target).map(TargetView::model);
        PolicyDecision decision = byRoles(principal, action, target, model);
        return action == Action.READ && model.isPresent() && model.get().root().hasSecretLists()
                ? decision.withoutSecretKeys(model.get().root(), decide(principal, Action.REVEAL, target))
                : decision;
    }

    /** In the bundled policy roles add up, so a right on a target that nothing names holds on all targets. Another policy may be different. */
    @Override
    public boolean readsEveryTarget(Principal principal) {
        return engine instanceof WasmEngine
                && decide(principal, Action.READ, unnamed).allowsAnything();
    }

    @Override
    public boolean usesLabel(String name) {
        return settings.usesLabel(name);
    }

    private PolicyDecision byRoles(Principal principal, Action action, TargetId target, Optional<LoadedModel> model) {
        InForce now = present();
        var asked = new Asked(principal.subject(), principal.groups(), action, target, model.map(LoadedModel::id));
        @Nullable PolicyDecision known = now.decisions().getIfPresent(asked);
        if (known != null) {
            return known;
        }
        PolicyDecision answer;
        try {
            answer = ask(PolicyQuestion.of(now.rules(), principal, action, target));
        } catch (FailureException away) {
            return duringOutage(principal, action).orElseThrow(() -> away);
        }
        PolicyDecision decision = model.map(answer::withCanonicalKeys).orElse(answer);
        now.decisions().put(asked, decision);
        return decision;
    }

    /** An administrator with an account of this server can look for the cause. Lists also ask what their reader could do, which is nothing. */
    private static Optional<PolicyDecision> duringOutage(Principal principal, Action action) {
        boolean looks = ONLY_LOOKS.orElse(false)
                && principal.hasAccount()
                && principal.groups().contains("administrator");
        return Optional.of(
                        action == Action.READ || action == Action.ADMIN
                                ? PolicyDecision.EVERYTHING
                                : PolicyDecision.NOTHING)
                .filter(_ -> looks);
    }

    private InForce present() {
        InForce known = inForce;
        AccessRules rules = settings.present();
        if (rules.equals(known.rules())) {
            return known;
        }
        InForce next = with(rules);
        inForce = next;
        return next;
    }

    private PolicyDecision ask(String question) {
        try {
            PolicyDecision decision = engine.decide(question);
            failing.set(false);
            return decision;
        } catch (RuntimeException | StackOverflowError e) {
            if (failing.compareAndSet(false, true)) {
                log.atError()
                        .addKeyValue("reference", UUID.randomUUID())
                        .setCause(e)
                        .log("the policy cannot be evaluated, all requests are refused that need a new decision");
            }
            throw new Failure.Unavailable("the access policy", RETRY).asException();
        }
    }
}
