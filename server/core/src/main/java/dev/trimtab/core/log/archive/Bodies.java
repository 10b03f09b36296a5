package dev.trimtab.core.log.archive;

import dev.trimtab.core.log.ArchiveLog;
import java.io.DataInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Stores the bodies of entries as differences, and puts them together again. Number {@code n} of a run is the difference to {@code n} without
 * its lowest bit, so a read needs one entry for each bit that is set. Source: ADR 244.
 */
record Bodies(ArchiveLog log) {
    /** A run's differences may take as much as its base, or this much if the base is smaller. */
    private static final int RUN_BYTES_MIN = 32 * 1024;

    /** Returns the entry at an index, unless it is deleted. */
    Optional<ArchiveEntry> entry(long index) {
        return log.read(index, 1).stream()
                .map(ArchiveEntry::new)
                .filter(entry -> entry.index() == index && !entry.isDeleted())
                .findFirst();
    }

    /** Returns empty if the entry is deleted, or one that it needs. */
    Optional<byte[]> read(long index) {
        return Optional.of(chain(index)).filter(chain -> !chain.isEmpty()).map(Bodies::join);
    }

    /** @param last the entry whose run it may continue; null to begin a run */
    byte[] payload(@Nullable ArchiveEntry last, boolean isCopy, boolean isDoubted, byte[] summary, byte[] body) {
        List<ArchiveEntry> chain = last == null ? List.of() : chain(last.index());
        if (!chain.isEmpty()) {
            ArchiveEntry base = chain.getFirst();
            ArchiveEntry.Place before = chain.getLast().place();
            int number = before.number() + 1;
            List<ArchiveEntry> parents = chain.subList(0, Integer.bitCount(number));
            byte[] difference = VersionCodec.packed(out -> ByteDelta.write(join(parents), body, out));
            long room = before.number() == 0 ? Math.max(base.logged().payload().length, RUN_BYTES_MIN) : before.room();
            if (difference.length <= room) {
                var place = new ArchiveEntry.Place(
                        number, base.index(), parents.getLast().index(), room - difference.length - summary.length);
                return ArchiveEntry.payload(isCopy, isDoubted, place, summary, difference);
            }
        }
        return ArchiveEntry.payload(
                isCopy, isDoubted, ArchiveEntry.Place.BASE, summary, VersionCodec.packed(out -> out.write(body)));
    }

    /** The base first; empty if one of them is deleted. */
    private List<ArchiveEntry> chain(long index) {
        List<ArchiveEntry> chain = new ArrayList<>();
        for (long next = index; next != 0; next = chain.getLast().place().parent()) {
            Optional<ArchiveEntry> entry = entry(next);
            if (entry.isEmpty()) {
                return List.of();
            }
            chain.add(entry.get());
        }
        return chain.reversed();
    }

    private static byte[] join(List<ArchiveEntry> chain) {
        byte[] body = VersionCodec.unpacked(chain.getFirst().body(), DataInputStream::readAllBytes);
        for (ArchiveEntry entry : chain.subList(1, chain.size())) {
            byte[] earlier = body;
            body = VersionCodec.unpacked(entry.body(), in -> ByteDelta.read(earlier, in));
        }
        return body;
    }
}
