package dev.trimtab.api.rest;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.ClientPresence;
import dev.trimtab.store.backup.Backups;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Everything that the server keeps, as one file: {@code /api/v1/backup}. */
final class BackupResource {
    private static final Logger log = LoggerFactory.getLogger(BackupResource.class);
    private static final String NAME = "trimtab-backup.zip";

    private final Backups backups;

    BackupResource(Backups backups) {
        this.backups = backups;
    }

    void get(Call<?> call) {
        Context ctx = call.ctx();
        try (Backups.Backup backup = backups.begin(call.principal())) {
            ctx.contentType("application/zip")
                    .header("Content-Disposition", "attachment; filename=\"" + NAME + "\"")
                    .header("Cache-Control", "no-store");
            if (!ctx.method().equals(HandlerType.HEAD)) {
                write(ctx, backup);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the backup cannot be begun", e);
        }
    }

    /** The client must not take a part for the whole, so the connection is broken when something goes wrong. */
    private static void write(Context ctx, Backups.Backup backup) {
        try {
            backup.writeTo(ctx.outputStream());
        } catch (IOException | RuntimeException e) {
            log.atWarn().setCause(e).log("a backup was not written to its end");
            ClientPresence.of(ctx).end();
        }
    }
}
