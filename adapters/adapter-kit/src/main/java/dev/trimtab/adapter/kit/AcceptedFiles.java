package dev.trimtab.adapter.kit;

import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** What an adapter in a process of its own accepted: one file for each target. */
final class AcceptedFiles implements Acceptances {
    private static final String SUFFIX = ".accepted";

    private final Path folder;
    private final Format1Files format1;

    AcceptedFiles(Path dataFolder) {
        this.folder = dataFolder.resolve("targets");
        this.format1 = new Format1Files(dataFolder);
    }

    @Override
    public List<TargetId> targets() throws IOException {
        Files.createDirectories(folder);
        List<TargetId> targets = new ArrayList<>();
        try (var files = Files.list(folder)) {
            for (Path file :
                    files.filter(one -> one.toString().endsWith(SUFFIX)).toList()) {
                format1.migrateAccepted(file);
                String name = file.getFileName().toString();
                targets.add(new TargetId(name.substring(0, name.length() - SUFFIX.length())));
            }
        }
        return targets;
    }

    @Override
    public OfTarget of(TargetId target) {
        return new AcceptedFile(folder.resolve(target.value() + SUFFIX));
    }
}
