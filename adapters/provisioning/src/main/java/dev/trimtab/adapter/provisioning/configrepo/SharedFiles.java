package dev.trimtab.adapter.provisioning.configrepo;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.git.FileMerge;
import dev.trimtab.adapter.kit.BackendRefusedException;
import java.util.Optional;

/** The files whose next text depends on their present one: OnRamp's variables, and zones with their serial numbers. */
final class SharedFiles implements FileMerge {
    @Override
    public String merge(String path, Optional<String> present, JsonNode part) throws BackendRefusedException {
        return path.endsWith(ZoneFile.SUFFIX)
                ? ZoneFile.text(part, present.orElse(""))
                : new YamlMerge(path).merge(present.orElse(""), part);
    }

    @Override
    public Optional<String> remove(String path, String present) {
        return path.endsWith(ZoneFile.SUFFIX)
                ? Optional.empty()
                : Optional.of(YamlMerge.withoutOurs(present)).filter(text -> !text.isBlank());
    }
}
