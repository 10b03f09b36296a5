package dev.trimtab.core.command;

import dev.trimtab.model.Value;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A short text that stands for what a client asked for: SHA-256 over the operations, in hexadecimal digits.
 *
 * <p>It is in the log and compared with those of later servers, so how operations are written here never changes.
 */
public final class OperationsDigest {
    private final DataOutputStream out;

    private OperationsDigest(DataOutputStream out) {
        this.out = out;
    }

    public static String of(List<Operation> operations) {
        MessageDigest digest = sha256();
        try (var out = new DataOutputStream(new DigestOutputStream(OutputStream.nullOutputStream(), digest))) {
            var writer = new OperationsDigest(out);
            for (Operation operation : operations) {
                writer.write(operation);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("writing to nowhere failed", e);
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    private void write(Operation operation) throws IOException {
        switch (operation) {
            case Operation.Delete _ -> out.writeByte(1);
            case Operation.Require require -> writeCondition(require.condition());
            case Operation.Replace replace -> write(2, replace.value());
            case Operation.Update update -> write(3, update.value());
            case Operation.Create create -> write(4, create.value());
            case Operation.Values values -> write(values.isRemoval() ? 9 : 8, values.value());
            case Operation.Move move -> write(10, new Value.Text(move.position().json()));
            case Operation.Allocate allocate ->
                write(7, new Value.Text(allocate.wanted().json()));
        }
        write(operation.target().value());
        write(operation.path().toString());
    }

    private void writeCondition(Operation.@Nullable Condition condition) throws IOException {
        if (condition == null) {
            out.writeByte(5);
        } else {
            out.writeByte(6);
            out.writeLong(condition.id());
        }
    }

    private void write(int kind, Value value) throws IOException {
        out.writeByte(kind);
        write(value);
    }

    private void write(Value value) throws IOException {
        switch (value) {
            case Value.Json(byte[] text, boolean strict) -> {
                out.writeByte(strict ? 1 : 2);
                write(text);
            }
            case Value.Text(String text) -> {
                out.writeByte(3);
                write(text);
            }
            case Value.Int(long number) -> {
                out.writeByte(4);
                out.writeLong(number);
            }
            case Value.Uint(long number) -> {
                out.writeByte(5);
                out.writeLong(number);
            }
            case Value.Bool(boolean truth) -> {
                out.writeByte(6);
                out.writeBoolean(truth);
            }
            case Value.Binary(byte[] bytes) -> {
                out.writeByte(7);
                write(bytes);
            }
            case Value.Floating(double number) -> {
                out.writeByte(8);
                out.writeDouble(number);
            }
            case Value.Decimal(var number) -> {
                out.writeByte(9);
                write(number.toString());
            }
            case Value.Sequence(List<Value> elements) -> {
                out.writeByte(10);
                out.writeInt(elements.size());
                for (Value element : elements) {
                    write(element);
                }
            }
        }
    }

    private void write(String text) throws IOException {
        write(text.getBytes(StandardCharsets.UTF_8));
    }

    private void write(byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }
}
