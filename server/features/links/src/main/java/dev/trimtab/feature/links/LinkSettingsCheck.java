package dev.trimtab.feature.links;

import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.target.Selector;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Refuses a new or changed entry of {@code /system/links} that could never work, or that gives its author more than they have. */
record LinkSettingsCheck(SystemSection<LinkSettings> section, Authorizer authorizer) implements AdmissionCheck {
    @Override
    public Check place() {
        return Check.SETTINGS;
    }

    @Override
    public Verdict check(Write write) {
        if (!write.changesSystem()) {
            return Verdict.ALLOW;
        }
        LinkSettings before = section.in(write.system());
        LinkSettings after = section.in(write.systemAfter());
        List<Violation> violations = new ArrayList<>();
        BiConsumer<Path, String> refuse =
                (entry, problem) -> violations.add(new Violation(entry, "links", null, problem, null));
        for (LinkSettings.Pairing plan : after.plans()) {
            if (!before.plans().contains(plan)) {
                problem(plan, write).ifPresent(problem -> refuse.accept(plan.entry(), problem));
            }
        }
        for (LinkSettings.Filter filter : after.filters()) {
            if (!before.filters().contains(filter)) {
                lackOfRight(write).ifPresent(problem -> refuse.accept(filter.entry(), problem));
            }
        }
        return Verdict.ofSettings(violations);
    }

    private Optional<String> problem(LinkSettings.Pairing plan, Write write) {
        try {
            var _ = Selector.parse(plan.selector());
        } catch (FailureException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
        TargetId target = plan.target();
        if (target == null) {
            return lackOfRight(write);
        }
        // An undo or a repository must be able to bring the entry back after its target has gone.
        boolean isByClient =
                write.source().is(Source.Trait.INTERACTIVE) && !write.source().is(Source.Trait.UNDO);
        boolean isPlan = authorizer
                        .decide(write.command().principal(), Action.READ, target)
                        .allows(ProvisionedPlan.path(plan.site()))
                && write.model(target)
                        .filter(model -> model.id().name().equals("provisioning"))
                        .isPresent();
        return isPlan || !isByClient
                ? Optional.empty()
                : Optional.of(
                        target + " is no target of the model provisioning whose site " + plan.site() + " you may read");
    }

    /** Whoever may add targets can send any credentials to any address already. */
    private Optional<String> lackOfRight(Write write) {
        return !write.source().is(Source.Trait.INTERACTIVE)
                        || authorizer
                                .effective(
                                        write.command().principal(),
                                        write.command().right(),
                                        TargetId.SYSTEM)
                                .allows(LinkSettings.TARGETS)
                ? Optional.empty()
                : Optional.of("an entry with a NetBox uses the server's credentials, so it needs the right to change "
                        + LinkSettings.TARGETS);
    }
}
