package dev.trimtab.access.audit;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.trimtab.testing.SmallDisk;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FullDiskTest {
    @TempDir
    private Path folder;

    @Test
    void fullDiskRefusesChangesAndDamagesNothing() throws Exception {
        var disk = new SmallDisk(folder, 16);
        assumeTrue(disk.isPossible(), "this system gives nobody a disk of their own");
        disk.run(FullDiskProcess.class);
    }
}
