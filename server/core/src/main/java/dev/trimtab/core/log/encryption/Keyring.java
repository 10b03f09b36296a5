package dev.trimtab.core.log.encryption;

import com.google.common.io.ByteArrayDataOutput;
import com.google.common.io.ByteStreams;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The data keys of a node. The newest one is active and encrypts; each decrypts. It is saved, wrapped, before a change takes effect. Thread-safe.
 * See ADR 128.
 */
public final class Keyring {
    public static final int KEYS_MAX = 16;
    private static final int PLAIN_BYTES = 4096;

    private final Saver saver;
    private volatile State state;

    /** Returns when the keyring is on the disk. */
    @FunctionalInterface
    public interface Saver {
        void save(WrappedKeyring keyring) throws IOException;
    }

    /**
     * One data key.
     *
     * @param madeUnder id of the key that wrapped the keyring at that time
     * @param isRetired whether every member has said that it needs the key no more
     */
    public record Entry(DataKey key, Instant created, String madeUnder, boolean isRetired) {
        private Entry retired() {
            return new Entry(key, created, madeUnder, true);
        }
    }

    private record State(long version, List<Entry> entries, Wrapping wrapping) {
        State with(long newVersion, Stream<Entry> others) {
            return new State(newVersion, others.toList(), wrapping);
        }

        State with(Wrapping other) {
            return new State(version, entries, other);
        }

        /** The replaced keys are where release 0.5.0 writes zeros and reads nothing. */
        WrappedKeyring wrapped() {
            ByteArrayDataOutput out = ByteStreams.newDataOutput();
            out.writeLong(wrapping.since().getEpochSecond());
            for (Entry entry : entries) {
                out.write(entry.key().bytes());
                out.writeLong(entry.created().getEpochSecond());
                out.writeUTF(entry.madeUnder());
                out.writeBoolean(entry.isRetired());
            }
            out.writeShort(wrapping.replaced().size());
            wrapping.replaced().forEach(id -> out.writeLong(HexFormat.fromHexDigitsToLong(id)));
            return new WrappedKeyring(
                    wrapping.id(),
                    version,
                    entries.stream().map(entry -> entry.key().id()).toList(),
                    wrapping.wrapper().wrap(Arrays.copyOf(out.toByteArray(), PLAIN_BYTES)));
        }

        static State of(WrappedKeyring wrapped, KeyWrapper wrapper) throws IOException {
            if (!wrapper.ids().contains(wrapped.wrapper())) {
                throw new IOException("the keyring needs key " + wrapped.wrapper()
                        + ", which the key file does not have: put the newest key file in its place");
            }
            var in =
                    new DataInputStream(new ByteArrayInputStream(wrapper.unwrap(wrapped.wrapper(), wrapped.content())));
            Instant since = Instant.ofEpochSecond(in.readLong());
            List<Entry> entries = new ArrayList<>();
            for (String id : wrapped.keys()) {
                var key = new DataKey(in.readNBytes(DataKey.BYTES));
                if (!key.id().equals(id)) {
                    throw new IOException("the keyring is damaged");
                }
                entries.add(new Entry(key, Instant.ofEpochSecond(in.readLong()), in.readUTF(), in.readBoolean()));
            }
            List<String> replaced = new ArrayList<>();
            for (int left = in.readUnsignedShort(); left > 0; left--) {
                replaced.add(HexFormat.of().toHexDigits(in.readLong()));
            }
            var wrapping = new Wrapping(wrapper, wrapped.wrapper(), since, replaced);
            return new State(
                    wrapped.version(),
                    List.copyOf(entries),
                    wrapping.replacing(entries.stream().map(Entry::madeUnder)));
        }
    }

    private Keyring(State state, Saver saver) {
        this.state = state;
        this.saver = saver;
    }

    /** One with a single key. It is not saved yet. */
    public static Keyring of(DataKey key, Instant created, KeyWrapper wrapper, Saver saver) {
        return new Keyring(
                new State(
                        0,
                        List.of(new Entry(key, created, wrapper.id(), false)),
                        new Wrapping(wrapper, wrapper.id(), created, List.of()).in(wrapper)),
                saver);
    }

    /** One with a random key, that is never saved. */
    public static Keyring inMemory() {
        return of(DataKey.random(), Instant.now(), FileKeys.random(), _ -> {});
    }

    /** Opens a saved one. The same key goes on wrapping it. */
    public static Keyring open(WrappedKeyring saved, KeyWrapper wrapper, Saver saver) throws IOException {
        var keyring = new Keyring(State.of(saved, wrapper), saver);
        keyring.use(wrapper);
        return keyring;
    }

    /** The newest first. */
    public List<Entry> entries() {
        return state.entries();
    }

    public DataKey active() {
        return entries().getFirst().key();
    }

    /** Whether it has more than the active key. */
    public boolean hasOlderKeys() {
        return entries().size() > 1;
    }

    /** The keys of the key file, with the one that wraps first. */
    public KeyWrapper wrapper() {
        return state.wrapping().wrapper();
    }

    /** The same in the order of the file. */
    public KeyWrapper keyFile() {
        return state.wrapping().file();
    }

    public Instant wrapperSince() {
        return state.wrapping().since();
    }

    /** Id of the key file's first key; empty if that is a replaced one. */
    public Optional<String> offeredKey() {
        return state.wrapping().offered();
    }

    /** Ids of the keys that have been in the key file and never wrap again. */
    public List<String> replacedKeys() {
        return state.wrapping().replaced();
    }

    public WrappedKeyring wrapped() {
        return state.wrapped();
    }

    /** See {@link DataKey#encrypt}. */
    public byte[] encrypt(String purpose, byte[] plain) {
        return active().encrypt(purpose, plain);
    }

    /** See {@link DataKey#decrypt}. A piece without a known id is from before format 6, and so of the oldest key. */
    public byte[] decrypt(String purpose, byte[] encrypted) throws IOException {
        List<Entry> all = entries();
        for (Entry entry : all) {
            if (entry.key().isNamedBy(encrypted)) {
                return entry.key().decrypt(purpose, encrypted);
            }
        }
        return all.getLast().key().decrypt(purpose, encrypted);
    }

    /** Decrypts what {@link DataKey#encrypting} wrote; reading throws if any of it is damaged or missing. */
    public InputStream decrypting(String purpose, InputStream from) throws IOException {
        return new EncryptedInput(this, purpose, from);
    }

    /** The next version, which the offered key wraps. It takes effect through {@link #adopt}. */
    public WrappedKeyring withOfferedKey(Instant now) {
        State before = state;
        return new State(
                        before.version() + 1,
                        before.entries(),
                        before.wrapping().switched(now))
                .wrapped();
    }

    /**
     * The next version, with a new active key. It takes effect through {@link #adopt}.
     *
     * @param stolen ids of further keys that must never wrap it
     */
    public WrappedKeyring withNewKey(Instant now, Collection<String> stolen) {
        State present = state;
        State before = present.with(present.wrapping().replacing(stolen.stream()));
        var made = new Entry(DataKey.random(), now, before.wrapping().id(), false);
        return before.with(before.version() + 1, Stream.concat(Stream.of(made), before.entries().stream()))
                .wrapped();
    }

    /** The next version, in which all keys but the active one are retired. It takes effect through {@link #adopt}. */
    public WrappedKeyring withOlderKeysRetired() {
        State before = state;
        return before.with(
                        before.version() + 1,
                        Stream.concat(
                                before.entries().stream().limit(1),
                                before.entries().stream().skip(1).map(Entry::retired)))
                .wrapped();
    }

    /**
     * Takes the keys of a later version, from the log or a snapshot. Own keys that it lacks stay as retired ones, since files may need them here.
     * A keyring of version 0 is replaced: a node that joins has one that nothing needs.
     */
    public synchronized void adopt(WrappedKeyring other) throws IOException {
        if (state.version() > 0 && other.version() <= state.version()) {
            return;
        }
        State read = State.of(other, keyFile());
        Stream<Entry> own = state.entries().stream()
                .filter(entry -> state.version() > 0
                        && !other.keys().contains(entry.key().id()));
        boolean isJoining = state.version() == 0 && !other.keys().contains(active().id());
        save(new State(
                other.version(),
                Stream.concat(read.entries().stream(), own.map(Entry::retired)).toList(),
                isJoining ? read.wrapping() : state.wrapping().following(read.wrapping())));
    }

    /** Forgets the retired keys. The caller knows that everything on this node is encrypted with {@code active}. */
    public synchronized void dropRetired(DataKey active) throws IOException {
        if (active.id().equals(active().id()) && entries().stream().anyMatch(Entry::isRetired)) {
            save(state.with(state.version(), entries().stream().filter(entry -> !entry.isRetired())));
        }
    }

    /** Goes on with the keys of a changed key file, which must still have the one that wraps now. */
    public synchronized void use(KeyWrapper changed) throws IOException {
        if (!changed.ids().contains(wrapper().id())) {
            throw new IOException(
                    "the key file no longer has key " + wrapper().id()
                            + ", and the node cannot start without it: put the earlier file back, and make the new one with 'trimtab keys new-file'");
        }
        State next = state.with(state.wrapping().in(changed));
        if (next.wrapping().replaced().equals(replacedKeys())) {
            state = next;
        } else {
            save(next);
        }
    }

    /** Lets the offered key wrap. Not for a member of a cluster, which follows its leader. */
    public synchronized void switchToOfferedKey() throws IOException {
        Wrapping next = state.wrapping().switched(Instant.now());
        if (!next.equals(state.wrapping())) {
            save(state.with(next));
        }
    }

    private void save(State next) throws IOException {
        saver.save(next.wrapped());
        state = next;
    }
}
