package dev.trimtab.store.raft;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.log.encryption.KeyWrapper;
import dev.trimtab.core.log.encryption.Keyring;
import dev.trimtab.core.log.encryption.WrappedKeyring;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.log.history.TransactionCodec;
import dev.trimtab.engine.tree.Edit;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The files with transactions that a member had applied and its cluster has lost. They stay until somebody deletes them.
 *
 * <p>Like a backup, a file has its keyring, so the key file alone opens it. An encrypted line of JSON follows for each transaction.
 *
 * @param data the member's data folder
 */
public record LostTransactions(Path data) {
    private static final String PURPOSE = "lost transactions";
    private static final String ENDING = ".lost";
    private static final int KEYRING_BYTES_MAX = 64 << 10;

    private Path folder() {
        return data.toAbsolutePath().resolve("lost-transactions");
    }

    public List<Path> files() throws IOException {
        return DurableFiles.list(folder()).stream()
                .filter(file -> file.toString().endsWith(ENDING))
                .toList();
    }

    /** The same transactions get the same file. */
    Path write(List<CommittedTransaction> lost, Keyring keyring) throws IOException {
        Path part = Files.createDirectories(folder()).resolve("part");
        try (var out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(part)))) {
            byte[] keys = keyring.wrapped().encode();
            out.writeInt(keys.length);
            out.write(keys);
            try (OutputStream lines = keyring.active().encrypting(PURPOSE, out)) {
                for (CommittedTransaction one : lost) {
                    lines.write((json(TransactionCodec.decode(one)) + "\n").getBytes(StandardCharsets.UTF_8));
                }
            }
        }
        Path file = folder().resolve(lost.getFirst().index() + "-"
                + lost.getLast().index() + "-" + lost.getLast().id() + ENDING);
        DurableFiles.rename(part, file);
        return file;
    }

    private static ObjectNode json(Transaction transaction) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("transaction", transaction.index())
                .put("time", transaction.time().toString())
                .put("author", transaction.principal())
                .put("comment", transaction.comment());
        ArrayNode operations = json.putArray("operations");
        transaction.targets().forEach((target, change) -> {
            for (Edit edit : change.requested().orElse(change.edits())) {
                ObjectNode operation = operations
                        .addObject()
                        .put("operation", edit instanceof Edit.Put ? "replace" : "delete")
                        .put("target", target.value())
                        .put("path", edit.path().toString());
                if (edit instanceof Edit.Put put) {
                    operation.putRawValue("value", new RawValue(put.json()));
                }
            }
        });
        return json;
    }

    /** Copies a file's lines to {@code out}. Secrets are not masked. */
    public static void show(Path file, KeyWrapper key, OutputStream out) throws IOException {
        try (var in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            int length = in.readInt();
            if (length < 0 || length > KEYRING_BYTES_MAX) {
                throw new IOException("it is no file of lost transactions");
            }
            Keyring.open(WrappedKeyring.decode(in.readNBytes(length)), key, _ -> {})
                    .decrypting(PURPOSE, in)
                    .transferTo(out);
        } catch (IOException e) {
            throw new IOException("the file " + file + " cannot be read: " + e, e);
        }
    }
}
