package dev.trimtab.onboarding.yang;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.io.Resources;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.contract.onboarding.BuiltModelDto;
import dev.trimtab.core.target.catalog.ModelBounds;
import dev.trimtab.core.vendor.Vendor;
import dev.trimtab.engine.schema.ModuleInfo;
import dev.trimtab.yangscanner.ModuleChoice;
import dev.trimtab.yangscanner.ModuleLinks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Narrows a collection of YANG files to the modules that a device announces, and what they need. For one use. */
final class ModelAssembly {
    private static final long READ_CHARACTERS_MAX = 1L << 30;
    private static final String FEWER = "; name the modules to implement";

    /** The standard modules that devices use and that their vendors' folders often lack. */
    private static final List<String> SUPPLIED =
            List.of("iana-if-type@2023-01-26.yang", "ietf-interfaces@2018-02-20.yang");

    private final Map<String, List<YangFile>> files;
    private final Announced device;
    private final Vendor vendor;
    private final ModelBounds bounds;
    private final ModuleChoice choice = new ModuleChoice(this::read);
    /** The copies of each module that was read, the one to use first. */
    private final Map<String, List<Copy>> copies = new HashMap<>();

    private final List<String> warnings = new ArrayList<>();
    /** The path of a file that has the device's version. Among equal copies, the nearest to it is probably of the same release. */
    private String anchor = "";

    private long charactersRead;

    /** How many more of each folder's modules the device announces than not. Product families may have equal names and revisions. */
    private final Map<String, Integer> fit = new HashMap<>();

    private record Copy(YangFile file, ModuleLinks links) {}

    ModelAssembly(List<YangFile> all, Announced device, Vendor vendor, ModelBounds bounds) {
        Predicate<String> isOfRelease = device.namesOfRelease();
        List<YangFile> files =
                all.stream().filter(file -> isOfRelease.test(folder(file))).toList();
        if (files.isEmpty()) {
            files = all;
            device.releaseWarning("the YANG").ifPresent(warnings::add);
        }
        files.forEach(file ->
                fit.merge(folder(file), device.names().contains(YangFile.module(file.path())) ? 1 : -1, Integer::sum));
        this.files = files.stream()
                .filter(file -> Splitter.on('/')
                        .omitEmptyStrings()
                        .splitToStream(folder(file))
                        .noneMatch(name -> name.matches(vendor.unusedFolders())))
                .collect(
                        Collectors.groupingBy(file -> YangFile.module(file.path()), HashMap::new, Collectors.toList()));
        for (String file : SUPPLIED) {
            this.files.putIfAbsent(
                    YangFile.module(file),
                    List.of(new YangFile(
                            file,
                            () -> Resources.getResource("META-INF/yang/" + file).openStream())));
        }
        this.vendor = vendor;
        this.device = device;
        this.bounds = bounds;
    }

    /** @param wanted names of modules, in which {@code *} stands for any characters; empty for all that are announced */
    BuiltModelDto build(List<String> wanted) throws IOException {
        Set<String> meant = new TreeSet<>(wanted.isEmpty() ? device.names() : Set.of());
        for (String pattern : wanted) {
            List<String> names = ModuleChoice.matching(pattern, device.names());
            if (names.isEmpty()) {
                throw new IOException("the device announces no module " + pattern);
            }
            meant.addAll(names);
        }
        List<String> missing =
                meant.stream().filter(name -> !files.containsKey(name)).toList();
        missing.forEach(meant::remove);
        if (meant.isEmpty()) {
            throw new IOException(Announced.warning("no file is of a module that the device announces", missing)
                    .getFirst());
        }
        choice.implement(meant);
        List<String> present =
                device.names().stream().filter(files::containsKey).toList();
        choice.implement(choice.deviating(present));
        Set<String> identities = new TreeSet<>(present);
        // A device without any of IANA's modules probably announces no module of identities.
        if (ModuleChoice.matching("iana-*", device.names()).isEmpty()) {
            identities.addAll(choice.needed());
            identities.addAll(ModuleChoice.matching("iana-*", files.keySet()));
        }
        choice.implementIdentities(identities);
        warnings.addAll(Announced.warning("the files lack modules of the device", missing));
        if (!vendor.note().isEmpty()) {
            warnings.add(vendor.note());
        }
        return new BuiltModelDto(entry(), warnings);
    }

    private List<ModuleLinks> read(String name) throws IOException {
        List<Copy> all = new ArrayList<>();
        for (YangFile file : files.getOrDefault(name, List.of())) {
            String text = text(name, file);
            charactersRead += text.length();
            if (charactersRead > READ_CHARACTERS_MAX) {
                throw new IOException("the files have more than 1 GiB of YANG; use only the folder of one release");
            }
            all.add(new Copy(file, new ModuleLinks(text)));
        }
        all.sort(Comparator.<Copy, Boolean>comparing(copy -> isAnnounced(name, copy))
                .thenComparingInt(
                        copy -> Strings.commonPrefix(anchor, copy.file().path()).lastIndexOf('/'))
                .thenComparing(copy -> copy.links().revision())
                .thenComparingInt(copy -> fit.getOrDefault(folder(copy.file()), 0))
                .reversed()
                .thenComparing(copy -> copy.file().path()));
        copies.put(name, all);
        if (all.stream().filter(copy -> isAnnounced(name, copy)).count() == 1) {
            anchor = all.getFirst().file().path();
        }
        return all.stream().limit(1).map(Copy::links).toList();
    }

    private String text(String module, YangFile file) throws IOException {
        return vendor.corrected(module, file.text());
    }

    private static String folder(YangFile file) {
        return file.path().substring(0, file.path().lastIndexOf('/') + 1);
    }

    private boolean isAnnounced(String name, Copy copy) {
        return device.has(name, copy.links().version(), copy.links().revision());
    }

    private ObjectNode entry() throws IOException {
        Set<String> importedRevisions = new HashSet<>();
        choice.needed()
                .forEach(name -> copiesOf(name).stream()
                        .limit(1)
                        .forEach(copy -> importedRevisions.addAll(copy.links().neededRevisions())));
        ObjectNode model = Json.object();
        List<String> differing = new ArrayList<>();
        long characters = 0;
        for (String name : new TreeSet<>(choice.needed())) {
            Set<String> taken = new HashSet<>();
            for (Copy copy : copiesOf(name)) {
                boolean isFirst = taken.isEmpty();
                String revision = copy.links().revision();
                String stem = name + (revision.matches("\\d{4}-\\d\\d-\\d\\d") ? "@" + revision : "");
                if ((!isFirst && !importedRevisions.contains(stem)) || !taken.add(stem)) {
                    continue;
                }
                String text = text(name, copy.file());
                characters += text.length();
                if (characters > bounds.charactersMax()) {
                    throw new IOException(
                            "the modules have more than " + bounds.charactersMax() + " characters" + FEWER);
                }
                model.withArrayProperty("source")
                        .addObject()
                        .put("file-name", stem + YangFile.ENDING)
                        .put("text", text)
                        .put("implemented", isFirst && choice.implemented().contains(name));
                if (text.indexOf('\uFFFD') >= 0) {
                    warnings.add(copy.file().path() + " has bytes that are not UTF-8; they are replaced");
                }
                if (isFirst) {
                    device.difference(new ModuleInfo(
                                    name, "", "", revision, copy.links().version()))
                            .ifPresent(differing::add);
                }
            }
        }
        warnings.addAll(Announced.warning("the files have other revisions", differing));
        vendor.complete(model, choice.implemented());
        if (vendor.features() != null) {
            addFeatures(vendor.features(), model);
        }
        return model;
    }

    /** With all features on, a model would lack the nodes that depend on the absence of one. */
    private void addFeatures(Vendor.Features features, ObjectNode model) throws IOException {
        for (Copy copy : copiesOf(features.module()).stream().limit(1).toList()) {
            List<String> told = device.features().get(features.module());
            if (told == null) {
                throw new IOException(
                        "the device does not show its features at " + features.path()
                                + ", so its model cannot be built. Let the login read that path, or add the model yourself and name it with --model");
            }
            ArrayNode enabled = model.withArrayProperty("features")
                    .addObject()
                    .put("module", features.module())
                    .putArray("enabled");
            copy.links().features().stream().filter(told::contains).forEach(enabled::add);
        }
    }

    private List<Copy> copiesOf(String name) {
        return copies.getOrDefault(name, List.of());
    }
}
