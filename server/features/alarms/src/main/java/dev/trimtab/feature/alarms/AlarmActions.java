package dev.trimtab.feature.alarms;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.access.policy.AlarmRights;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.port.action.ActionCall;
import dev.trimtab.core.port.action.ActionHandler;
import dev.trimtab.core.port.action.Actions;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.target.SystemModel;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.feature.alarms.list.Alarm;
import dev.trimtab.feature.alarms.list.AlarmList;
import dev.trimtab.feature.alarms.list.AlarmTree;
import dev.trimtab.feature.alarms.route.Routes;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** What people do with alarms and routes. Their rights are checked before a handler is called. */
record AlarmActions(Supplier<AlarmList> list, Routes routes, Authorizer authorizer) {
    void addTo(Actions actions) {
        Map.<String, ActionHandler>of(
                        "alarm-list/alarm/set-operator-state", this::setOperatorState,
                        "alarm-list/alarm/shelve", this::shelve,
                        "alarm-list/purge-alarms", this::purge,
                        "shelved-alarms/shelved-alarm/unshelve", this::unshelve,
                        "route/test", this::test)
                .forEach((path, handler) ->
                        actions.register(SystemModel.ID.name(), AlarmTree.ALARMS + "/" + path, handler));
    }

    private JsonNode setOperatorState(ActionCall call) {
        String state = call.input().path("state").asText();
        return change(
                call,
                (alarm, now) -> alarm.withOperatorState(state, call.principal().subject(), note(call), now));
    }

    private JsonNode shelve(ActionCall call) {
        Duration time = Duration.ofMinutes(call.input().path("minutes").asLong());
        return change(
                call,
                (alarm, now) -> alarm.withOperatorState(
                                alarm.operatorState(),
                                call.principal().subject(),
                                ("Shelved. " + note(call)).strip(),
                                now)
                        .shelved(new Alarm.Shelving("", now.plus(time))));
    }

    private JsonNode unshelve(ActionCall call) {
        return change(call, (alarm, now) -> {
            Alarm.Shelving shelving = alarm.shelving();
            if (shelving != null && !shelving.shelf().isEmpty()) {
                throw new Failure.FailedPrecondition("the shelf " + shelving.shelf()
                                + " matches this alarm; change or delete /system/alarms/shelf[name=" + shelving.shelf()
                                + "]")
                        .asException();
            }
            return alarm.withOperatorState(
                            alarm.operatorState(), call.principal().subject(), "Unshelved.", now)
                    .shelved(null);
        });
    }

    private JsonNode change(ActionCall call, BiFunction<Alarm, Instant, Alarm> change) {
        list.get().change(AlarmId.of(call.path().elements().getLast().keys()), change);
        return Json.object();
    }

    private static String note(ActionCall call) {
        return call.input().path("text").asText();
    }

    private JsonNode purge(ActionCall call) {
        var rights = new AlarmRights(authorizer, call.principal());
        return Json.object()
                .put(
                        "purged-alarms",
                        list.get().purge(alarm -> rights.mayCall(alarm.id().resource())));
    }

    private JsonNode test(ActionCall call) {
        String route = call.path().elements().getLast().keys().getOrDefault("name", "");
        return Json.object().put("result", routes.test(route, call.principal()));
    }
}
