package dev.trimtab.cli.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.client.ConfigPath;
import dev.trimtab.cli.common.ChangeOutput;
import dev.trimtab.cli.common.PlannedChange;
import dev.trimtab.cli.common.UserTime;
import dev.trimtab.cli.grammar.Declaration;
import dev.trimtab.cli.grammar.VerifyOption;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.Json;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.contract.reviews.ReviewsApi;
import java.io.IOException;
import java.util.Optional;

/** {@code go-back} and {@code targets replace}. */
public final class VersionCommands {
    private VersionCommands() {}

    public static void goBack(Declaration back) {
        back.describe(
                "Restores a device to an earlier time, or a target to an earlier revision. It shows the difference first.",
                "With --at, the paths that differ are imported first, so that 'trimtab undo' can restore what the device had.");
        var target = back.argument("TARGET", "the target to restore");
        var path = back.optionalArgument(
                "PATH", "restores only this path. The default is the whole target", ConfigPath.ROOT);
        var at = back.optionOf(
                "--at TIME",
                "the time to restore. A day stands for its end. Give a time " + UserTime.EXAMPLES,
                UserTime.class);
        var revision = back.optionOf(
                "--revision N",
                "the revision to restore. Values that were only imported since that revision stay",
                Long.class);
        var verify = back.options(new VerifyOption());
        var change = back.options(new PlannedChange(back.terminal()));
        back.runs(api -> {
            if (at.get().isPresent() == revision.get().isPresent()) {
                throw new WrongInputException("give either --at or --revision");
            }
            if (at.get().isPresent()) {
                return make(
                        api,
                        change,
                        verify,
                        wanted(target.get(), at.get()).put("path", path.get().text()));
            }
            if (verify.isGiven(change.options())) {
                throw new WrongInputException("--verify needs --at; with --revision, use --confirm-within");
            }
            return toRevision(
                    api,
                    change,
                    Call.at(ReviewsApi.GO_BACK, target.get(), path.get())
                            .query("revision", revision.get().orElseThrow()));
        });
    }

    /** The server drafts a change set. A commit removes it, and a request for approval takes it over. */
    private static int toRevision(ApiClient api, PlannedChange change, Call<?, ?> draft) throws IOException {
        JsonNode set = draft.json(api);
        String id = set.path("id").asText();
        ChangeOutput.warn(change.output().terminal(), set);
        try {
            return change.commit(api, id);
        } finally {
            boolean isLeft = Call.of(ReviewsApi.LIST_CHANGE_SETS)
                    .json(api)
                    .path("changeSets")
                    .valueStream()
                    .anyMatch(one -> one.path("id").asText().equals(id) && !one.has("approval"));
            if (isLeft) {
                Call.of(ReviewsApi.DELETE_CHANGE_SET, id).json(api);
            }
        }
    }

    public static void replace(Declaration targets) {
        Declaration replace = targets.verb(
                "replace",
                "Copies the whole last configuration of a device to a spare device. It shows the difference first.",
                "The spare needs a target of its own. The target of the other device stays as it is.");
        var dead = replace.argument("TARGET", "the target whose device is replaced");
        var spare = replace.requiredOption("--with TARGET", "the target of the spare device");
        var at = replace.optionOf(
                "--at TIME", "takes the configuration of this time, " + UserTime.EXAMPLES, UserTime.class);
        var verify = replace.options(new VerifyOption());
        var change = replace.options(new PlannedChange(replace.terminal()));
        replace.runs(
                api -> make(api, change, verify, wanted(spare.get(), at.get()).put("from", dead.get())));
    }

    private static ObjectNode wanted(String target, Optional<UserTime> at) {
        ObjectNode wanted = Json.object().put("target", target);
        at.ifPresent(time -> wanted.put("at", time.end().toString()));
        return wanted;
    }

    private static int make(ApiClient api, PlannedChange change, VerifyOption verify, ObjectNode wanted)
            throws IOException {
        return verify.make(api, change, Json.object().set("go-back", wanted));
    }
}
