package dev.trimtab.cli.target;

import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.RefusedException;
import dev.trimtab.contract.targets.ImportProgressDto;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Prints how far an import is, while a request for it is under way. */
final class ImportProgress {
    private static final long POLL_SECONDS = 2;

    private final ApiClient api;
    private final Call<Void, ImportProgressDto> poll;
    private final PrintWriter err;
    private String shown = "";

    ImportProgress(ApiClient api, Call<Void, ImportProgressDto> poll, PrintWriter err) {
        this.api = api;
        this.poll = poll;
        this.err = err;
    }

    /** Returns what the call returns. Fails if the server stops answering meanwhile. */
    <T> T during(Callable<T> call) throws InterruptedException {
        var answer = new FutureTask<>(call);
        Thread.ofVirtual().start(answer);
        try {
            while (true) {
                try {
                    return answer.get(POLL_SECONDS, TimeUnit.SECONDS);
                } catch (TimeoutException _) {
                    show();
                }
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e);
        } finally {
            answer.cancel(true);
        }
    }

    private void show() {
        String line;
        try {
            line = Plain.of(poll.send(api).progress());
        } catch (RefusedException _) {
            return; // the server is alive, and the import's own answer will say what is wrong
        }
        if (!line.isEmpty() && !line.equals(shown)) {
            shown = line;
            err.println(line);
        }
    }
}
