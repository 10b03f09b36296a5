package dev.trimtab.workflow.runtime;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.core.erasure.SecretHolder;
import dev.trimtab.core.store.RecordChange;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.workflow.StateFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Erases the secrets that instances were given in their input, or got in an answer. An instance that has not ended could write them again. */
final class InstanceErasure implements SecretHolder {
    private final ObjectMapper mapper = StateFormat.mapper();
    private final Instances instances;

    InstanceErasure(Instances instances) {
        this.instances = instances;
    }

    @Override
    public List<String> erase(UnaryOperator<String> masking, boolean dryRun) {
        List<String> found = new ArrayList<>();
        for (Instances.Kept kept : instances.all()) {
            String name = "the workflow instance " + kept.instance().id();
            masked(kept.record().value(), masking).ifPresent(value -> {
                if (kept.instance().ended() == null) {
                    throw new Failure.FailedPrecondition(
                                    name
                                            + " has the secrets, and could write them again; let it end or cancel it, then erase again")
                            .asException();
                }
                if (!dryRun && !instances.commit(List.of(RecordChange.replace(kept.record(), value)))) {
                    throw new Failure.FailedPrecondition(name + " has changed meanwhile; erase again").asException();
                }
                found.add(name);
            });
        }
        return found;
    }

    /** Empty if no text in the JSON changes. */
    private Optional<byte[]> masked(byte[] json, UnaryOperator<String> masking) {
        var out = new ByteArrayOutputStream();
        boolean differs = false;
        try (JsonParser parser = mapper.createParser(json);
                JsonGenerator generator = mapper.createGenerator(out)) {
            while (parser.nextToken() != null) {
                if (parser.hasToken(JsonToken.VALUE_STRING)) {
                    String text = masking.apply(parser.getText());
                    differs |= !text.equals(parser.getText());
                    generator.writeString(text);
                } else {
                    generator.copyCurrentEventExact(parser);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a workflow instance cannot be read", e);
        }
        return differs ? Optional.of(out.toByteArray()) : Optional.empty();
    }
}
