package dev.trimtab.cli.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.client.ConfigPath;
import dev.trimtab.cli.common.PlannedChange;
import dev.trimtab.cli.common.SelectorOption;
import dev.trimtab.cli.common.UserTime;
import dev.trimtab.cli.grammar.Declaration;
import dev.trimtab.cli.grammar.RolloutOption;
import dev.trimtab.cli.grammar.VerifyOption;
import dev.trimtab.client.Json;
import dev.trimtab.client.WrongInputException;
import java.util.Optional;

/** {@code go-back} and {@code targets replace}. */
public final class VersionCommands {
    private VersionCommands() {}

    public static void goBack(Declaration back) {
        back.describe(
                "Restores devices to an earlier time, or a target to an earlier revision. It shows the difference first.",
                "For a device with an archive, a revision stands for the time at which the device got it.",
                "The paths that differ are imported first, so that 'trimtab undo' can restore what the device had.");
        var target = back.optionalArgument("TARGET", "the target to restore, unless --selector is given", "");
        var path = back.optionalArgument(
                "PATH", "restores only this path. The default is the whole target", ConfigPath.ROOT);
        var selector = back.options(new SelectorOption());
        var at = back.optionOf(
                "--at TIME",
                "the time to restore. A day stands for its end. Give a time " + UserTime.EXAMPLES,
                UserTime.class);
        var revision = back.optionOf("--revision N", "the revision to restore", Long.class);
        var verify = back.options(new VerifyOption());
        var rollout = back.options(new RolloutOption());
        var change = back.options(new PlannedChange(back.terminal()));
        back.runs(api -> {
            boolean isPathFirst = selector.isGiven() && target.get().startsWith("/");
            selector.requireThisOr(isPathFirst ? "" : target.get());
            if (at.get().isPresent() == revision.get().isPresent()) {
                throw new WrongInputException("give either --at or --revision");
            }
            if (selector.isGiven() && at.get().isEmpty()) {
                throw new WrongInputException("--selector needs --at, since each target has revisions of its own");
            }
            ObjectNode wanted = wanted(at.get())
                    .put(
                            selector.isGiven() ? "selector" : "target",
                            selector.isGiven() ? selector.text() : target.get())
                    .put("path", (isPathFirst ? new ConfigPath(target.get()) : path.get()).text());
            revision.get().ifPresent(number -> wanted.put("revision", number));
            return rollout.make(api, change.endingIfUnchanged(), verify, body(wanted));
        });
    }

    public static void replace(Declaration targets) {
        Declaration replace = targets.verb(
                "replace",
                "Gives a spare device the whole last configuration of another device, with its labels and its services. It shows the difference first.",
                "The spare needs a target of its own, with the same model. The target of the other device stays, without labels and services.");
        var dead = replace.argument("TARGET", "the target whose device is replaced");
        var spare = replace.requiredOption("--with TARGET", "the target of the spare device");
        var at = replace.optionOf(
                "--at TIME", "takes the configuration of this time, " + UserTime.EXAMPLES, UserTime.class);
        var verify = replace.options(new VerifyOption());
        var change = replace.options(new PlannedChange(replace.terminal()));
        replace.runs(api -> verify.make(
                api,
                change.endingIfUnchanged(),
                body(wanted(at.get()).put("target", spare.get()).put("from", dead.get()))));
    }

    private static ObjectNode wanted(Optional<UserTime> at) {
        ObjectNode wanted = Json.object();
        at.ifPresent(time -> wanted.put("at", time.end().toString()));
        return wanted;
    }

    private static ObjectNode body(ObjectNode wanted) {
        return Json.object().set("go-back", wanted);
    }
}
