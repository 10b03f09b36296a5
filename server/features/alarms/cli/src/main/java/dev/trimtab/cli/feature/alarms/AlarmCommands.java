package dev.trimtab.cli.feature.alarms;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.common.ApprovalOption;
import dev.trimtab.cli.grammar.Declaration;
import dev.trimtab.cli.grammar.FeatureCommands;
import dev.trimtab.cli.grammar.Job;
import dev.trimtab.cli.grammar.Names;
import dev.trimtab.cli.grammar.TopCommand;
import dev.trimtab.cli.text.Outline;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.Json;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.contract.alarms.AlarmDto;
import dev.trimtab.contract.alarms.AlarmsApi;
import dev.trimtab.contract.targets.TargetsApi;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** {@code status} and {@code alarms}. */
public final class AlarmCommands implements FeatureCommands {

    @Override
    public List<TopCommand> commands() {
        return List.of(
                Job.SEE.declare(1, "status", StatusCommand::declare),
                Job.SEE.declare(3, "alarms", AlarmCommands::alarms).noun("alarm"));
    }

    @Override
    public Map<String, List<Names>> names() {
        String list = AlarmsApi.LIST_ALARMS.path();
        return Map.of(
                "ALARM",
                List.of(new Names(list, "alarms/id")),
                "alarms unshelve ALARM",
                List.of(new Names(list + "?shelved=true", "alarms/id")));
    }

    private static void alarms(Declaration alarms) {
        alarms.describe("Lists the alarms; acknowledges, closes and shelves one.");
        var target = alarms.optionalTarget("only those of this target");
        var shelved = alarms.flag("--shelved", "the shelved ones");
        var limit = alarms.option("--limit N", "how many at most, up to 1000; 200 without it", 200);
        alarms.prints(
                _ -> Call.of(AlarmsApi.LIST_ALARMS)
                        .query("target", target.get())
                        .query("shelved", shelved.get())
                        .query("limit", limit.get()),
                list -> AlarmText.list(list, shelved.get()));

        // The list has only the first alarms, and none that is shelved or beneath another.
        Declaration show = alarms.verb("show", "Shows one alarm.");
        var id = show.argument("ALARM", "as the list shows it");
        show.printsJson(api -> Call.of(AlarmsApi.GET_ALARM, id.get()).json(api), Outline::lines);

        setState(alarms.verb("ack", "Says that you are working on it. It still counts."), "ack", "acknowledged");
        setState(
                alarms.verb(
                        "close",
                        "Says that nothing more is to be done. It counts again if it gets worse or comes back."),
                "closed",
                "closed");
        setState(alarms.verb("reopen", "Takes back ack or close."), "none", "open");
        shelve(new Action(alarms.verb("shelve", "Hides it for a time.")));
        new Action(alarms.verb("unshelve", "Brings it back from the shelf."))
                .calls("unshelve", Json::object, "unshelved");
    }

    private static void setState(Declaration verb, String state, String done) {
        var action = new Action(verb);
        Supplier<ObjectNode> note = action.note();
        action.calls("set-operator-state", () -> note.get().put("state", state), done);
    }

    private static void shelve(Action shelve) {
        Supplier<ObjectNode> note = shelve.note();
        var seconds =
                shelve.verb().requiredSeconds("--for TIME", "such as 30m, 8h or 7d, up to 30d; rounded up to minutes");
        shelve.calls("shelve", () -> note.get().put("minutes", Math.ceilDiv(seconds.get(), 60)), "shelved");
    }

    /** A verb that calls a YANG action of one alarm. */
    private record Action(Declaration verb, Supplier<String> id, ApprovalOption approval) {
        Action(Declaration verb) {
            this(verb, verb.argument("ALARM", "its id, as the list shows it"), verb.options(new ApprovalOption()));
        }

        /** Adds {@code --comment}, and returns an input that has it. */
        Supplier<ObjectNode> note() {
            var comment = verb.option("--comment TEXT", "why; up to 1,024 characters");
            return () -> Json.object().put("text", comment.get());
        }

        void calls(String action, Supplier<JsonNode> input, String done) {
            verb.tells(
                    api -> {
                        AlarmDto alarm = Call.of(AlarmsApi.GET_ALARM, id.get()).send(api);
                        boolean isShelved = alarm.shelf() != null || alarm.shelvedUntil() != null;
                        if (isShelved != action.equals("unshelve")) {
                            throw new WrongInputException("the alarm " + id.get()
                                    + (isShelved ? " is shelved; unshelve it first" : " is not shelved"));
                        }
                        var request = new ApiRequest("POST", alarm.url() + "/" + action);
                        return approval.addTo(new Call<>(TargetsApi.CALL_ACTION, request))
                                .body(input.get());
                    },
                    () -> "the alarm " + id.get() + " is " + done);
        }
    }
}
