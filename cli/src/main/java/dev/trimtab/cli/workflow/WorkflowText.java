package dev.trimtab.cli.workflow;

import dev.trimtab.cli.text.ChangeText;
import dev.trimtab.cli.text.Lines;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import dev.trimtab.contract.workflows.WorkflowDto;
import dev.trimtab.contract.workflows.WorkflowErrorDto;
import dev.trimtab.contract.workflows.WorkflowInstanceDto;
import dev.trimtab.contract.workflows.WorkflowInstanceListDto;
import dev.trimtab.contract.workflows.WorkflowListDto;
import dev.trimtab.contract.workflows.WorkflowPlanDto;
import dev.trimtab.contract.workflows.WorkflowStepDto;
import dev.trimtab.contract.workflows.WorkflowTransactionDto;
import dev.trimtab.contract.workflows.WorkflowWaitingDto;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Workflows and their instances for people. */
final class WorkflowText {
    private WorkflowText() {}

    static List<String> workflows(WorkflowListDto list) {
        var table = new Table("name", "version", "enabled", "started by", "title");
        var warnings = new Lines();
        for (WorkflowDto one : list.workflows()) {
            table.row(
                    one.name(),
                    one.version(),
                    one.enabled(),
                    one.triggers().isEmpty() ? "request" : one.triggers(),
                    one.title());
            one.warningsOrEmpty().forEach(text -> warnings.add("warning: {} {}, {}", one.name(), one.version(), text));
        }
        return table.and().addAll(warnings.toList()).toList();
    }

    static List<String> instances(WorkflowInstanceListDto list) {
        var table = new Table("id", "workflow", "about", "status", "started", "by", "waits for");
        for (WorkflowInstanceDto one : list.instances()) {
            WorkflowWaitingDto waiting = one.waiting();
            table.row(
                    one.id(),
                    one.workflow(),
                    one.key(),
                    one.status(),
                    one.started(),
                    one.by(),
                    waiting == null ? "" : waiting.forValue());
        }
        int more = list.total() - list.instances().size();
        return table.and()
                .addIf(more > 0, "{} more; --limit shows up to 1000", more)
                .toList();
    }

    static List<String> details(WorkflowInstanceDto instance) {
        Lines lines = new Lines()
                .add("instance {} of {} {}", instance.id(), instance.workflow(), instance.version())
                .add("status   {}", instance.status())
                .add("started  {} by {}", instance.started(), instance.by())
                .addIf(instance.input() != null, "input    {}", instance.input())
                .addIf(instance.output() != null, "output   {}", instance.output());
        WorkflowWaitingDto waiting = instance.waiting();
        if (waiting != null) {
            lines.add(
                    "waits    for {} since {}{}",
                    waiting.forValue(),
                    waiting.since(),
                    Plain.part(" until {}", waiting.until()));
            String question = waiting.question();
            lines.addIf(question != null && !question.isEmpty(), "question {}: {}", waiting.number(), question);
        }
        WorkflowErrorDto error = instance.error();
        if (error != null) {
            lines.add("error    {}{}", error.title(), Plain.part(": {}", error.detail()));
        }
        return lines.addAll(steps(instance.stepsOrEmpty())).toList();
    }

    private static List<String> steps(List<WorkflowStepDto> steps) {
        var table = new Table("step", "task", "ended", "took", "result", "transaction", "note");
        for (WorkflowStepDto step : steps) {
            double seconds = Duration.between(step.began(), step.ended()).toMillis() / 1000.0;
            String took = String.format(Locale.ROOT, "%.2f s", seconds);
            table.row(
                    step.number(),
                    task(step.task()),
                    step.ended(),
                    took,
                    step.result(),
                    step.transaction(),
                    step.note());
        }
        return steps.isEmpty() ? List.of() : table.lines();
    }

    /** The names of a task and those around it, as the definition has them: {@code create/write} for {@code /do/0/create/try/5/write}. */
    private static String task(String place) {
        return place.replaceAll("/[^/]+/\\d+/", "/")
                .replace("/metadata/", " undone: ")
                .replaceFirst("^/", "");
    }

    static List<String> plan(WorkflowPlanDto plan) {
        Lines lines = new Lines().addEach("if {}", plan.assumed());
        int number = 0;
        for (WorkflowTransactionDto transaction : plan.transactions()) {
            number++;
            String comment = Plain.of(transaction.comment());
            lines.add("transaction {}{}", number, comment.isEmpty() ? "" : ": " + comment);
            transaction
                    .operations()
                    .forEach(one -> lines.add("  {} {} {} {}", one.operation(), one.target(), one.path(), one.value()));
        }
        ChangeText.effects(plan.effectsOrEmpty()).forEach(line -> lines.add(line.text()));
        List<String> kinds = plan.effectsOrEmpty().stream()
                .map(effect -> effect.kind())
                .filter(kind -> !kind.equals("unknown"))
                .distinct()
                .toList();
        lines.addIf(
                !kinds.isEmpty(),
                "unless its steps allow these effects, it stops there without --allow-effects {}",
                String.join(",", kinds));
        WorkflowErrorDto error = plan.error();
        return lines.add("it would be {}{}", plan.status(), error == null ? "" : ": " + error.detail())
                .toList();
    }
}
