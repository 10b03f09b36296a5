package dev.trimtab.pluginhost;

import dev.trimtab.model.ActionRefusedException;
import dev.trimtab.model.ActionRequest;
import dev.trimtab.model.ModelPlugin;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.proto.v1.ActionsGrpc;
import dev.trimtab.proto.v1.CallActionRequest;
import dev.trimtab.proto.v1.CallActionResponse;
import io.grpc.stub.StreamObserver;

/** The actions of a {@link ModelPlugin} as a gRPC service. */
final class ActionsService extends ActionsGrpc.ActionsImplBase {
    private final ModelPlugin plugin;

    ActionsService(ModelPlugin plugin) {
        this.plugin = plugin;
    }

    @Override
    public void callAction(CallActionRequest request, StreamObserver<CallActionResponse> responses) {
        PluginCalls.answer(responses, () -> {
            var call = new ActionRequest(
                    new TargetId(request.getTarget()),
                    Path.parse(request.getAction()),
                    Path.parse(request.getNode()),
                    request.getInput(),
                    request.getConfig(),
                    request.getCaller());
            try {
                return CallActionResponse.newBuilder()
                        .setOutput(plugin.call(call))
                        .build();
            } catch (ActionRefusedException e) {
                return CallActionResponse.newBuilder()
                        .setRefusal(String.valueOf(e.getMessage()))
                        .build();
            }
        });
    }
}
