package dev.trimtab.store.raft;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.Optional;

/** Reserves the blocks of a file, which Java has no call for: Linux's {@code fallocate}. What is in the file stays as it is. */
final class FileBlocks {
    private static final int READ_AND_WRITE = 2; // O_RDWR
    private static final Optional<MethodHandle> OPEN = function("open", ADDRESS, JAVA_INT);
    private static final Optional<MethodHandle> RESERVE =
            function("fallocate", JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG);
    private static final Optional<MethodHandle> CLOSE = function("close", JAVA_INT);

    private FileBlocks() {}

    @SuppressWarnings("restricted") // the signatures are those of Linux on every processor with 64 bits
    private static Optional<MethodHandle> function(String name, MemoryLayout... arguments) {
        Linker linker = Linker.nativeLinker();
        return linker.defaultLookup()
                .find(name)
                .map(address -> linker.downcallHandle(address, FunctionDescriptor.of(JAVA_INT, arguments)));
    }

    /** Returns false if there is no room for the whole file, or the system cannot reserve blocks. */
    static boolean reserve(Path file) {
        if (OPEN.isEmpty() || RESERVE.isEmpty() || CLOSE.isEmpty()) {
            return false;
        }
        try (Arena arena = Arena.ofConfined()) {
            int descriptor = (int) OPEN.get().invokeExact(arena.allocateFrom(file.toString()), READ_AND_WRITE);
            if (descriptor < 0) {
                return false;
            }
            int failure = (int)
                    RESERVE.get().invokeExact(descriptor, 0, 0L, file.toFile().length());
            int _ = (int) CLOSE.get().invokeExact(descriptor);
            return failure == 0;
        } catch (Throwable e) {
            throw new IllegalStateException("the blocks of " + file + " cannot be reserved", e);
        }
    }
}
