package dev.trimtab.adapter.kit;

import static dev.trimtab.engine.json.Jackson.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.codec.SetExtension;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.json.SyntaxErrors;
import dev.trimtab.model.Path;
import dev.trimtab.proto.gnmi.GetResponse;
import dev.trimtab.proto.v1.InspectRequest;
import dev.trimtab.proto.v1.InspectResponse;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Answers the server's questions to an {@link Inspector} or an {@link Observer}. */
final class InspectAnswer {
    private InspectAnswer() {}

    /** A comparison in part is an answer only if it has found drift: an older server does not know that a system is left out. */
    static GetResponse of(AdapterTarget target, InspectRequest request) throws BackendException {
        var answer = InspectResponse.newBuilder();
        try {
            inspect(target, request, answer);
        } catch (BackendException e) {
            if (e.foundElsewhere().isEmpty()) {
                throw e;
            }
            add(e.foundElsewhere(), answer);
            answer.addLeftOutBuilder().setPath("/").setRule("not-compared").setMessage(e.reason());
        }
        return GetResponse.newBuilder()
                .addExtension(SetExtension.of(answer.build()))
                .build();
    }

    private static void inspect(AdapterTarget target, InspectRequest request, InspectResponse.Builder answer)
            throws BackendException {
        Backend backend = target.backend();
        switch (request.getPurpose()) {
            case PURPOSE_DRIFT -> add(offered(backend.inspector()).drift(target.id(), target.accepted()), answer);
            case PURPOSE_OBSERVE -> {
                String json = request.getConfiguration();
                add(
                        offered(backend.observer())
                                .observe(target.id(), json.isEmpty() ? target.accepted() : target.withDefaults(json)),
                        answer);
            }
            case PURPOSE_REVOCATIONS ->
                add(
                        offered(backend.observer())
                                .revocations(target.id(), target.withDefaults(request.getConfiguration())),
                        answer);
            case PURPOSE_CORRECTIONS -> add(offered(backend.observer()).takeCorrections(target.id()), answer);
            case PURPOSE_PREPARE_CORRECTION -> {
                if (request.getAutomatic()) {
                    backend.prepareAutomaticCorrection(target.id());
                } else {
                    backend.prepareCorrection(target.id());
                }
            }
            case PURPOSE_TRUST -> backend.trust(target.id(), request.getSystem());
            case PURPOSE_SUSPEND -> {
                Configuration withheld = target.withDefaults(request.getConfiguration());
                Set<Path> nodes =
                        request.getNodesList().stream().map(Path::parse).collect(Collectors.toSet());
                (nodes.isEmpty()
                                ? backend.suspend(target.id(), withheld)
                                : backend.suspend(target.id(), withheld, nodes))
                        .forEach(node -> answer.addDifferencesBuilder().setPath(node.toString()));
            }
            case PURPOSE_DISCOVER -> {
                Inspector.Discovery found =
                        offered(backend.inspector()).discover(target.id(), parse(request.getConfiguration()));
                answer.setConfiguration(found.configuration().toString()).addAllSeparable(found.separable());
                found.standIns().forEach((entry, node) -> answer.putStandIns(entry.toString(), node.toString()));
                found.leftOut()
                        .forEach(one -> answer.addLeftOutBuilder()
                                .setPath(one.path().toString())
                                .setRule(one.rule())
                                .setMessage(one.message()));
            }
            case PURPOSE_PREPARE_IMPORT ->
                offered(backend.inspector())
                        .prepareImport(target.id(), target.withDefaults(request.getConfiguration()));
            case PURPOSE_PROGRESS ->
                answer.setProgress(offered(backend.inspector()).progress(target.id()));
            case PURPOSE_UNSPECIFIED, UNRECOGNIZED ->
                throw new Failure.Unsupported("the purpose of the inspection is not known").asException();
        }
    }

    private static <T> T offered(Optional<T> ability) {
        return ability.orElseThrow(
                () -> new Failure.Unsupported("the adapter does not inspect its systems").asException());
    }

    private static void add(List<Inspector.Difference> differences, InspectResponse.Builder answer) {
        differences.forEach(difference -> answer.addDifferencesBuilder()
                .setPath(difference.path().toString())
                .setFound(Objects.toString(difference.found(), ""))
                .setIntended(Objects.toString(difference.intended(), "")));
    }

    private static JsonNode parse(String json) throws BackendRefusedException {
        try {
            return JSON.readTree(json);
        } catch (JsonProcessingException e) {
            throw new BackendRefusedException("the configuration is not JSON: " + SyntaxErrors.cause(e));
        }
    }
}
