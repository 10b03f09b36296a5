package dev.trimtab.api.rest.data;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Suppliers;
import com.google.common.io.CountingOutputStream;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.ClientLeftException;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Problem;
import dev.trimtab.api.rest.http.Problems;
import dev.trimtab.api.rest.node.Configurations;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.api.rest.node.NodeUrls;
import dev.trimtab.apigen.Verb;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.runtime.Job;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** One node of many targets: {@code /api/v1/data}. Each target answers as it would to a request of its own. */
public record SelectedReads(ReadService reads, Configurations configurations, ListPages pages) {
    private static final int LIMIT_MAX = 10_000;
    private static final long PAGE_BYTES = 8L << 20;

    /** Devices that are slow to give their state end a page early, before its client gives up. */
    private static final Duration PAGE_TIME = Duration.ofSeconds(2);

    /** Targets may be large, so the page is sent while it is made. */
    public void get(Call<?> call) {
        JsonWriter.Options options = NodeRead.options(call.query(), Media.JSON, true);
        var _ = call.query().pathOrRoot("path"); // a malformed path is the fault of the request, and not of each target
        long limit = call.query().number("limit", 1, LIMIT_MAX, LIMIT_MAX);
        List<TargetId> targets = remaining(call);
        call.ctx().header("Cache-Control", "no-store").contentType(Media.JSON.type());
        try {
            var page = new Page(call.ctx().outputStream());
            var out = new CountingOutputStream(page);
            long start = System.nanoTime();
            write(out, "{\"targets\":[");
            int count = 0;
            boolean isFull = false;
            Iterator<Supplier<NodeRead>> answers = Job.results(
                            targets.stream().limit(limit).map(target -> read(call, target, options)))
                    .iterator();
            while (count < targets.size() && !isFull) {
                write(out, count == 0 ? "" : ",");
                writeTarget(call, targets.get(count), answers.next(), options, out);
                count++;
                isFull = count == limit
                        || out.getCount() >= PAGE_BYTES
                        || System.nanoTime() - start >= PAGE_TIME.toNanos();
            }
            write(out, count == targets.size() ? "]}" : "],\"next\":\"" + targets.get(count - 1) + "\"}");
            page.end();
        } catch (IOException e) {
            throw new ClientLeftException(e);
        }
    }

    private List<TargetId> remaining(Call<?> call) {
        String cursor = call.query().text("cursor", "");
        return reads.select(call.principal(), call.query().requiredSelector()).stream()
                .filter(target -> target.value().compareTo(cursor) > 0)
                .sorted(Comparator.comparing(TargetId::value))
                .toList();
    }

    /** The result of the job gives the read, or throws why there is none. */
    private Job<Supplier<NodeRead>> read(Call<?> call, TargetId target, JsonWriter.Options options) {
        try {
            ModelRequest request = request(call, target);
            List<Path> paths = List.of(request.path());
            return new Job<>(
                    () -> Suppliers.ofInstance(NodeRead.of(reads, request, options, paths)),
                    options.content() != Content.CONFIG
                            && request.instance().schema().hasStateBelow()
                            && reads.hasBackend(target));
        } catch (FailureException e) {
            return new Job<>(
                    () -> () -> {
                        throw e;
                    },
                    false);
        }
    }

    private void writeTarget(
            Call<?> call, TargetId target, Supplier<NodeRead> answer, JsonWriter.Options options, OutputStream out)
            throws IOException {
        NodeRead read;
        Optional<Match> match;
        try {
            read = answer.get();
            match = pages.all(read.request(), read.match(), options);
        } catch (FailureException e) {
            out.write(refusal(call, target, Problems.of(e.failure())));
            return;
        }
        List<String> warnings = new ArrayList<>(read.fetched().warnings());
        read.hiddenEntriesWarning().ifPresent(warnings::add);
        ObjectNode head = Json.object().put("target", target.value());
        warnings.forEach(warning -> head.withArray("warnings").add(warning));
        byte[] members = Json.bytes(head);
        out.write(members, 0, members.length - 1); // the object stays open for the value
        write(out, ",\"value\":");
        if (match.isPresent()) {
            read.request().visible().json(match.get(), options, out);
        } else {
            write(out, NodeRead.NO_ENTRIES);
        }
        write(out, "}");
    }

    private ModelRequest request(Call<?> call, TargetId target) {
        return ModelRequest.of(
                call.ctx(),
                NodeUrls.OF_DATA,
                Verb.GET,
                configurations.versions(),
                target,
                configurations.present(call.principal(), target));
    }

    private static byte[] refusal(Call<?> call, TargetId target, Problem problem) {
        ObjectNode entry = Json.object().put("target", target.value());
        entry.set("problem", problem.body(call.ctx().req().getRequestURI()));
        return Json.bytes(entry);
    }

    private static void write(OutputStream out, String json) throws IOException {
        out.write(json.getBytes(StandardCharsets.UTF_8));
    }

    /** Ignores the flush after each value, which would send a packet for each target. */
    private static final class Page extends BufferedOutputStream {
        Page(OutputStream out) {
            super(out);
        }

        @Override
        public synchronized void flush() {}

        void end() throws IOException {
            super.flush();
        }
    }
}
