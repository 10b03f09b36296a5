package dev.trimtab.cli.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.common.Files;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.contract.models.ModelSourceDto;
import dev.trimtab.contract.models.SourceFileDto;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The YANG files that the person named, as a model's entry has them. */
public final class YangFiles {
    private static final String ENDING = ".yang";

    private final List<Path> named;

    public YangFiles(List<Path> named) {
        this.named = named;
    }

    /**
     * The entry with every file's text.
     *
     * @param implemented names of modules, in which {@code *} stands for any characters; empty for all
     * @throws WrongInputException when a file cannot be read, there is none, or none is of a module that is to be implemented
     */
    public ObjectNode entry(Set<String> implemented) throws IOException {
        List<SourceFileDto> sources = new ArrayList<>();
        Set<String> unmatched = new LinkedHashSet<>(implemented);
        for (Map.Entry<String, Path> file : files().entrySet()) {
            String module = file.getKey().replaceFirst("(@[^@]*)?\\.yang$", "");
            Set<String> meant =
                    implemented.stream().filter(name -> matches(name, module)).collect(Collectors.toSet());
            unmatched.removeAll(meant);
            boolean isImplemented = implemented.isEmpty() || !meant.isEmpty();
            sources.add(new SourceFileDto(file.getKey(), Files.text(file.getValue()), isImplemented));
        }
        if (!unmatched.isEmpty()) {
            throw new WrongInputException("no file is of module " + String.join(", ", unmatched));
        }
        return new ModelSourceDto(sources).toJson();
    }

    private static boolean matches(String pattern, String module) {
        String expression =
                Stream.of(pattern.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
        return module.matches(expression);
    }

    /** By their names, which are those of the modules. */
    private SortedMap<String, Path> files() throws IOException {
        SortedMap<String, Path> files = new TreeMap<>();
        for (Path path : named) {
            if (!java.nio.file.Files.isDirectory(path) && !path.toString().endsWith(ENDING)) {
                throw new WrongInputException(path + " is neither a folder nor a " + ENDING + " file");
            }
            try (Stream<Path> below = java.nio.file.Files.walk(path)) {
                for (Path file :
                        below.filter(each -> each.toString().endsWith(ENDING)).toList()) {
                    Path other = files.put(file.getFileName().toString(), file);
                    if (other != null && !other.equals(file)) {
                        throw new WrongInputException("two files have the same name: " + other + " and " + file);
                    }
                }
            }
        }
        if (files.isEmpty()) {
            throw new WrongInputException("there is no " + ENDING + " file in " + named);
        }
        return files;
    }
}
