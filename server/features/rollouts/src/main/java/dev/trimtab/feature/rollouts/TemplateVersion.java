package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.platform.TemplateVersions;
import dev.trimtab.workflow.runtime.StepFunction.Result;
import java.util.List;

/** A new version of a service's template, on the targets whose values it changes. It replaces the old one when all of them have it. */
final class TemplateVersion extends OnTargets {
    private final TemplateVersions versions;
    private final Order.Template template;

    TemplateVersion(Poll poll, TemplateVersions versions, Order.Template template) {
        super(poll);
        this.versions = versions;
        this.template = template;
    }

    @Override
    public boolean isSuperseded() {
        return !versions.hasTwo(template.service());
    }

    @Override
    public Result start(List<Member> members, String comment, ObjectNode answer) {
        requireNotWithdrawn();
        return commit(
                members.isEmpty()
                        ? List.of()
                        : List.of(versions.give(template.service(), template.text(), names(members))),
                comment,
                answer);
    }

    @Override
    public Result finish(String comment, ObjectNode answer) {
        requireNotWithdrawn();
        return commit(
                left().isEmpty() ? versions.adopt(template.service(), template.text()) : List.of(), comment, answer);
    }

    @Override
    public Result catchUp(List<Member> members, String comment, ObjectNode answer) {
        return answer.path("skipped").isEmpty()
                ? commit(versions.adopt(template.service(), template.text()), comment, answer)
                : start(members, comment, answer);
    }

    private void requireNotWithdrawn() {
        if (!poll.rollout().commits().made().isEmpty() && isSuperseded()) {
            throw Planner.refusal("somebody has deleted the next version of service " + template.service());
        }
    }
}
