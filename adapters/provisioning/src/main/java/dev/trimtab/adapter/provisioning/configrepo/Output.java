package dev.trimtab.adapter.provisioning.configrepo;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.git.GitClient;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.adapter.kit.objects.Wanted;
import dev.trimtab.model.Path;

/** Collects the files of one site. Paths are relative to the site's folder. */
final class Output {
    /** The first line of a file, without the sign of a comment. */
    static final String NOTICE = "Written by Trimtab. Edits to this file are overwritten.\n";

    private final GitClient git;
    private final Wanted wanted;
    private final Path origin;
    private final String folder;

    Output(GitClient git, Wanted wanted, ConfigNode site) {
        this.git = git;
        this.wanted = wanted;
        this.origin = site.path();
        this.folder = "sites/" + site.key("name") + "/";
    }

    void file(String path, String text) throws UntranslatableException {
        wanted.add(git.file(folder + path, origin, text));
    }

    /** A file in which {@code #} begins a comment. */
    void commented(String path, String text) throws UntranslatableException {
        file(path, "# " + NOTICE + text);
    }

    /** See {@link SharedFiles}. */
    void part(String path, JsonNode part) throws UntranslatableException {
        wanted.add(git.part(folder + path, origin, part));
    }
}
