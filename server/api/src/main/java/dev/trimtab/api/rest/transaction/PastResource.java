package dev.trimtab.api.rest.transaction;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.ClientLeftException;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.changes.view.DeviceTimes;
import dev.trimtab.changes.view.DeviceViews;
import dev.trimtab.contract.Dtos;
import dev.trimtab.contract.transactions.BlamedTransactionDto;
import dev.trimtab.contract.transactions.DifferenceDto;
import dev.trimtab.contract.transactions.ModelRevisionDto;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.log.archive.ArchivedDevice;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.past.Blame;
import dev.trimtab.queries.past.Difference;
import dev.trimtab.queries.past.PastService;
import dev.trimtab.timeline.edit.TransactionJson;
import io.javalin.http.Context;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What became of a target: below {@code /api/v1/targets/{target}}. */
public record PastResource(PastService past, ReadService reads, DeviceViews devices) {
    private static final int NAMED_MAX = 20;

    /** The difference between two revisions; the second is the present one where it is left out. */
    public DifferenceDto difference(Call<?> call) {
        Query query = call.query();
        if (Stream.of("from-time", "to-time", "other").anyMatch(name -> query.text(name) != null)) {
            return ofTimesOrTargets(call);
        }
        Revision from = query.revision("from")
                .orElseThrow(
                        () -> Json.malformed(
                                "query parameter 'from' is missing: the revision to compare with. Or give 'from-time' or 'other'"));
        TargetId target = call.target();
        var times = new DeviceTimes(devices);
        if (query.truth("device", false) && times.isArchived(target)) {
            return ofTimes(
                    call,
                    target,
                    () -> times.of(call.principal(), target, from),
                    query.revision("to")
                            .map(to -> times.of(call.principal(), target, to))
                            .orElse(null));
        }
        Revision to = query.revision("to")
                .orElseGet(
                        () -> reads.read(call.principal(), Action.READ, target).revision());
        Difference difference = past.difference(call.principal(), target, from, to);
        return new DifferenceDto(
                target.value(),
                side(difference.from()),
                side(difference.to()),
                TransactionJson.edits(difference.edits()));
    }

    private DifferenceDto ofTimesOrTargets(Call<?> call) {
        Query query = call.query();
        if (query.text("from") != null || query.text("to") != null) {
            throw Json.malformed(
                    "'from' and 'to' are revisions, and cannot be used with 'from-time', 'to-time' or 'other'");
        }
        return ofTimes(
                call,
                ModelRequest.target(query.text("other", call.target().value())),
                () -> query.optionalTime("from-time"),
                query.optionalTime("to-time"));
    }

    /** Two devices are compared as they are. If one of the targets is no device, both stored configurations are compared. */
    private DifferenceDto ofTimes(
            Call<?> call, TargetId other, Supplier<@Nullable Instant> begin, @Nullable Instant end) {
        Query query = call.query();
        TargetId target = call.target();
        Stream.of(target, other).forEach(one -> reads.read(call.principal(), Action.READ, one));
        boolean areDevices = !query.truth("configured", false) && devices.isDevice(target) && devices.isDevice(other);
        // The end comes first, because its read may make the first version.
        DeviceViews.View to = view(call, other, end, areDevices);
        Instant start = begin.get();
        Optional<Instant> first = start != null && areDevices && target.equals(other)
                ? devices.archive().beginAfter(target, start)
                : Optional.empty();
        DeviceViews.View from = view(call, target, first.orElse(start), areDevices);
        Difference difference = target.equals(other)
                ? Difference.of(from.visible(), to.visible())
                : Difference.ofTwoTargets(from.visible(), to.visible());
        List<String> notes = new ArrayList<>();
        first.ifPresent(time -> notes.add("The archive begins at " + time + ", so the comparison begins there."));
        if (!target.equals(other) && difference.hasMaskedSecrets()) {
            notes.add("Secrets that you may not see are not compared.");
        }
        if (areDevices && start != null) {
            new DeviceTimes(devices)
                    .announcement(target, start)
                    .ifPresent(text -> notes.add("Before the first time, " + text + "."));
        }
        Set<Path> restless = restless(from, to);
        named(restless.stream())
                .ifPresent(paths -> notes.add("These values change by themselves, and are not compared: " + paths
                        + ". To compare one, give its path to 'trimtab go-back --dry-run'."));
        Map<Boolean, List<Edit>> bySkipped = difference.edits().stream()
                .collect(Collectors.partitioningBy(edit -> from.hasSkipped(edit.path()) || to.hasSkipped(edit.path())));
        named(bySkipped.getOrDefault(true, List.of()).stream().map(Edit::path).filter(path -> !restless.contains(path)))
                .ifPresent(paths ->
                        notes.add("One side has skipped these nodes, so they are not compared: " + paths + "."));
        return new DifferenceDto(
                        target.value(),
                        side(from),
                        side(to),
                        TransactionJson.edits(bySkipped.getOrDefault(false, List.of())))
                .withNotes(Dtos.nullIfEmpty(notes));
    }

    /** Returns the visible values that change by themselves. */
    private static Set<Path> restless(DeviceViews.View from, DeviceViews.View to) {
        return Stream.of(from, to)
                .flatMap(side -> Optional.ofNullable(side.archived()).stream()
                        .flatMap(archived -> archived.skipped().stream())
                        .filter(one ->
                                one.isRestless() && side.visible().visibility().visible(one.path()))
                        .map(one -> SecretKeys.masked(side.visible().model().root(), one.path())))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static Optional<String> named(Stream<Path> nodes) {
        List<String> paths = nodes.map(Path::toString).toList();
        return Optional.of(String.join(", ", paths.subList(0, Math.min(NAMED_MAX, paths.size())))
                        + (paths.size() > NAMED_MAX ? " and " + (paths.size() - NAMED_MAX) + " more" : ""))
                .filter(_ -> !paths.isEmpty());
    }

    private DeviceViews.View view(Call<?> call, TargetId target, @Nullable Instant time, boolean isOfDevice) {
        return isOfDevice
                ? devices.at(call.principal(), target, time, call.query().truth("read", false))
                : devices.stored(call.principal(), target, time);
    }

    private static ModelRevisionDto side(DeviceViews.View view) {
        ArchivedDevice archived = view.archived();
        return side(view.visible())
                .withTarget(view.visible().view().snapshot().target().value())
                .withTime(archived == null ? null : archived.time())
                .withChecked(view.checked())
                .withProblem(Dtos.nullIfEmpty(view.problem()));
    }

    /** Who set each leaf at or below a path. A target may be large, so the answer is sent while it is made. */
    public void blame(Call<?> call) {
        Context ctx = call.ctx();
        Path path = call.query().pathOrRoot("path");
        Blame blame = past.blame(call.principal(), call.target(), path);
        ctx.contentType(Media.JSON.type());
        ctx.minSizeForCompression(0); // its size is not known when the first piece is sent
        try (JsonGenerator out = Json.generator(ctx.outputStream())) {
            out.writeStartObject();
            out.writeStringField(
                    "target", blame.target().view().snapshot().target().value());
            out.writeNumberField("revision", blame.target().revision().value());
            if (blame.before().isPresent()) {
                out.writeStringField("before", blame.before().get().toString());
            }
            out.writeArrayFieldStart("transactions");
            for (Transaction one : blame.transactions()) {
                out.writeTree(
                        new BlamedTransactionDto(one.index(), one.time(), one.principal(), one.comment()).toJson());
            }
            out.writeEndArray();
            out.writeArrayFieldStart("leaves");
            for (Blame.Leaf leaf : blame.leaves()) {
                write(leaf, out);
            }
            out.writeEndArray();
            out.writeEndObject();
        } catch (IOException e) {
            throw new ClientLeftException(e);
        }
    }

    private static void write(Blame.Leaf leaf, JsonGenerator out) throws IOException {
        out.writeStartObject();
        out.writeStringField("path", leaf.path().toString());
        out.writeFieldName("value");
        out.writeRawValue(leaf.json());
        if (leaf.transaction() > 0) {
            out.writeNumberField("transaction", leaf.transaction());
        }
        if (leaf.isOfService()) {
            out.writeBooleanField("service", true);
        }
        out.writeEndObject();
    }

    private static ModelRevisionDto side(VisibleTarget target) {
        ModelId model = target.model().id();
        return new ModelRevisionDto(target.revision().value(), model.name(), model.version());
    }
}
