package dev.trimtab.app.start;

import dev.trimtab.access.identity.FirstAccounts;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.runtime.StartException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The file with the first password of {@code admin}, which keeps the password out of collected logs. It lies beside the key file, or
 * in the data folder where the key file's folder is read-only.
 */
public final class FirstPassword {
    private static final String NAME = "initial-admin-password";

    private final Path besideKey;
    private final Path inData;

    public FirstPassword(ServerConfig config) {
        this.besideKey = config.dataKey().path().toAbsolutePath().resolveSibling(NAME);
        this.inData = config.data().toAbsolutePath().resolve(NAME);
    }

    /**
     * Makes the user {@code admin} where there is nobody. The file comes first, so that no crash loses the password.
     *
     * @param shows whether {@code say} gets the password too, because it goes to a person and not to a log
     */
    public void ensure(ConfigStore store, boolean shows, Consumer<String> say) {
        if (FirstAccounts.exist(store)) {
            return;
        }
        String password = FirstAccounts.randomPassword();
        Path file = Files.isWritable(besideKey.resolveSibling(".")) ? besideKey : inData;
        try {
            Files.deleteIfExists(file);
            new PrivateFile(file).create((password + "\n").getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw new StartException("the file " + file + " cannot be written: " + e.getMessage(), e);
        }
        if (FirstAccounts.ensure(store, password)) {
            say.accept((shows ? "user admin has the password " + password + " ; it" : "the password of user admin")
                    + " is in the file " + file + " ; that file is deleted when the password changes");
        }
    }

    /** A job that deletes the file when {@code admin} has lost the password that it has now. Empty if there is no file. */
    public Optional<Runnable> watch(ConfigStore store) {
        Optional<String> first = FirstAccounts.passwordStamp(store);
        if (first.isEmpty() || !(Files.exists(besideKey) || Files.exists(inData))) {
            return Optional.empty();
        }
        return Optional.of(() -> {
            if (!FirstAccounts.passwordStamp(store).equals(first)) {
                delete();
            }
        });
    }

    public void delete() {
        try {
            for (Path file : List.of(besideKey, inData)) {
                if (Files.exists(file)) { // a read-only file system refuses also where there is no file
                    Files.delete(file);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
