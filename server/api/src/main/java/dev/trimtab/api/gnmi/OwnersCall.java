package dev.trimtab.api.gnmi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.access.ownership.OwnersView;
import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.codec.GnmiValues;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.engine.memory.WorkingMemory;
import dev.trimtab.model.Value;
import dev.trimtab.proto.gnmi.GetRequest;
import dev.trimtab.proto.gnmi.GetResponse;
import dev.trimtab.proto.gnmi.Notification;
import dev.trimtab.proto.gnmi.Path;
import dev.trimtab.proto.gnmi.Update;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;

/** A Get in the origin {@value #ORIGIN}: who owns the values at one path, as JSON. */
record OwnersCall(Requests requests, Ownership ownership, InstantSource clock) {
    private static final String ORIGIN = "trimtab-owners";

    static boolean isFor(GetRequest request) {
        return request.getPrefix().getOrigin().equals(ORIGIN)
                || request.getPathList().stream()
                        .anyMatch(path -> path.getOrigin().equals(ORIGIN));
    }

    GetResponse answer(Principal principal, GetRequest request) {
        ValueEncoding encoding = ValueEncoding.of(request.getEncoding(), request.getEncodingValue());
        if (request.getPathCount() > 1
                || encoding == ValueEncoding.PROTO
                || (request.getType() != GetRequest.DataType.ALL && request.getType() != GetRequest.DataType.CONFIG)) {
            throw Extensions.malformed(
                    "a Get in the origin " + ORIGIN + " has one path, the type ALL or CONFIG, and a JSON encoding");
        }
        Extensions.checkGet(request.getExtensionList());
        Requests.checkModels(request.getUseModelsList());
        Path asked = request.getPathCount() == 0 ? Path.getDefaultInstance() : request.getPath(0);
        RequestPaths paths = requests.paths(plain(request.getPrefix()));
        RequestTarget target = requests.target(paths.target(asked));
        ObjectNode view = target.explain(() -> ownership.view(principal, target.id()))
                .json(paths.resolve(plain(asked)), Extensions.depth(request.getExtensionList()), OwnersView.VALUES_MAX);
        var json = new Value.Json(view.toString().getBytes(StandardCharsets.UTF_8), encoding.strict());
        Update update = new AnswerMemory(WorkingMemory.current())
                .counted(Update.newBuilder()
                        .setPath(asked)
                        .setVal(GnmiValues.encode(json))
                        .build());
        return GetResponse.newBuilder()
                .addNotification(Notification.newBuilder()
                        .setTimestamp(Timestamps.nanos(clock.instant()))
                        .setPrefix(request.getPrefix())
                        .addUpdate(update))
                .build();
    }

    private static Path plain(Path path) {
        return path.getOrigin().equals(ORIGIN) ? path.toBuilder().clearOrigin().build() : path;
    }
}
