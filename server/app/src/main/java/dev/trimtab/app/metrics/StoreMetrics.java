package dev.trimtab.app.metrics;

import java.io.File;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** How much of its disk the data folder takes, and how much is left. */
public record StoreMetrics(Path folder) implements Consumer<Samples> {
    @Override
    public void accept(Samples samples) {
        File data = folder.toFile();
        samples.gauge("store_size_bytes", "Size of the files in the data folder")
                .add(size(data));
        samples.gauge("store_disk_free_bytes", "Room on the disk of the data folder")
                .add(data.getUsableSpace());
        samples.gauge("store_disk_size_bytes", "Size of the disk of the data folder")
                .add(data.getTotalSpace());
    }

    /** A file that is deleted meanwhile has no size. */
    private static long size(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(StoreMetrics::size).sum();
    }
}
