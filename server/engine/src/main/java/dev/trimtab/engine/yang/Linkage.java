package dev.trimtab.engine.yang;

import dev.trimtab.engine.yang.Source.Reference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What sources say of each other: names, revisions, imports and includes (RFC 7950 sections 5.1, 5.6.5, 7.1 and 7.2). */
final class Linkage {
    private static final int NAMES_MAX = 10;

    private final Sources sources;
    private final List<Fault> faults = new ArrayList<>();

    private final Omissions omissions;
    private final List<Fault> twice = new ArrayList<>();

    private Linkage(Sources sources, Omissions omissions) {
        this.omissions = omissions;
        this.sources = sources;
    }

    /** @throws FaultyYangException if a module is there twice, and it is not plain which one is meant */
    static List<Fault> check(Sources sources, Omissions omissions) {
        var linkage = new Linkage(sources, omissions);
        sources.all().forEach(linkage::checkName);
        linkage.checkUnique();
        FaultyYangException.throwIfAny(linkage.twice);
        sources.all().forEach(linkage::checkReferences);
        if (linkage.faults.isEmpty()) {
            linkage.faults.addAll(linkage.cycles("imports", Source::imports, sources::imported));
            linkage.cycles("includes", Linkage::includesOfVersion1, sources::included)
                    .forEach(fault -> omissions.add(fault, Omissions.KEPT));
        }
        return linkage.faults;
    }

    /** Submodules of YANG 1.1 may include each other (RFC 7950 section 7.1.6). */
    private static List<Reference> includesOfVersion1(Source source) {
        return source.version11() ? List.of() : source.includes();
    }

    private void checkName(Source source) {
        String base = source.file().substring(0, source.file().length() - ".yang".length());
        int at = base.indexOf('@');
        String name = at < 0 ? base : base.substring(0, at);
        if (!name.equals(source.name())) {
            omissions.add(
                    source.fault(source.root(), "is in a file that is named after '" + name + "'"), Omissions.KEPT);
        } else if (at >= 0 && !base.substring(at + 1).equals(source.revision())) {
            String newest = source.revision().isEmpty() ? "no revision" : "revision " + source.revision();
            omissions.add(
                    source.fault(source.root(), "has " + newest + ", and its file's name says another"),
                    Omissions.KEPT);
        }
    }

    private void checkUnique() {
        Map<String, Source> revisions = new HashMap<>();
        Map<String, Source> implemented = new HashMap<>();
        Map<String, Source> namespaces = new HashMap<>();
        var preferred =
                Comparator.comparing((Source one) -> !one.implemented()).thenComparing(one -> !isNamedRightly(one));
        for (Source source : sources.all().stream().sorted(preferred).toList()) {
            Source same = revisions.putIfAbsent(source.name() + "@" + source.revision(), source);
            Source rival =
                    source.isModule() && source.implemented() ? implemented.putIfAbsent(source.name(), source) : null;
            if (same != null) {
                second(source, same, "is already in", true);
            } else if (rival != null) {
                second(source, rival, "is already implemented by", !isNamedRightly(source));
            }
            Source other = source.isModule() ? namespaces.putIfAbsent(source.namespace(), source) : null;
            if (other != null && !other.name().equals(source.name())) {
                faults.add(source.fault(source.root(), "has the namespace of " + other.file()));
            }
        }
    }

    /** Of two revisions, a person has to choose. So also where the one that would go may mark other secrets. */
    private void second(Source source, Source first, String what, boolean isCopy) {
        boolean canGo = isCopy
                && (source.text().text().equals(first.text().text())
                        || !SecretRules.hasMarkWithin(Node.root(source), new Definitions(sources)));
        (canGo ? faults : twice).add(source.fault(source.root(), what + " " + first.file()));
    }

    private static boolean isNamedRightly(Source source) {
        return source.file().startsWith(source.name() + "@") || source.file().equals(source.name() + ".yang");
    }

    private void checkReferences(Source source) {
        for (Reference reference : source.imports()) {
            if (reference.name().equals(source.moduleName())) {
                faults.add(source.fault(reference.statement(), "imports the module that it is in"));
            }
            checkFound(source, reference, sources.imported(reference), sources.modules(reference.name()));
            if (!source.version11() && !reference.revision().isEmpty()) {
                checkVersionOfImport(source, reference);
            }
        }
        for (Reference reference : source.includes()) {
            Optional<Source> submodule = sources.included(reference);
            checkFound(source, reference, submodule, sources.submodules(reference.name()));
            submodule.ifPresent(included -> checkIncluded(source, reference, included));
        }
        if (!source.isModule() && sources.modules(source.moduleName()).isEmpty()) {
            faults.add(
                    source.fault(source.root(), "belongs to module '" + source.moduleName() + "', which is not there"));
        }
    }

    /** RFC 7950 section 12. */
    private void checkVersionOfImport(Source source, Reference reference) {
        sources.imported(reference)
                .filter(Source::version11)
                .ifPresent(imported -> faults.add(source.fault(
                        reference.statement(),
                        "is of YANG 1.1, which a module of version 1 cannot import by revision")));
    }

    private void checkFound(Source source, Reference reference, Optional<Source> found, List<Source> revisions) {
        if (found.isPresent()) {
            return;
        }
        String reason = revisions.isEmpty()
                ? "is not there: no source has that name"
                : "asks for revision " + reference.revision() + "; there is "
                        + revisions.stream().map(Linkage::revision).collect(Collectors.joining(", "));
        faults.add(source.fault(reference.statement(), reason));
    }

    private static String revision(Source source) {
        return source.revision().isEmpty() ? "one without a revision" : source.revision();
    }

    private void checkIncluded(Source source, Reference reference, Source submodule) {
        if (!submodule.moduleName().equals(source.moduleName())) {
            faults.add(source.fault(
                    reference.statement(), "belongs to module '" + submodule.moduleName() + "', not to this one"));
        } else if (submodule.version11() != source.version11()) {
            faults.add(source.fault(
                    reference.statement(),
                    "is not of the same YANG version: " + submodule.file() + " is of " + version(submodule)));
        }
    }

    private static String version(Source source) {
        return source.version11() ? "1.1" : "1";
    }

    private List<Fault> cycles(
            String what, Function<Source, List<Reference>> references, Function<Reference, Optional<Source>> target) {
        Function<Source, List<Source>> next = source -> references.apply(source).stream()
                .map(reference -> target.apply(reference).orElseThrow())
                .toList();
        List<Fault> found = new ArrayList<>();
        for (List<Source> cycle : Cycles.among(sources.all(), next)) {
            Source first = cycle.getFirst();
            Source last = cycle.getLast();
            Reference closing = references.apply(last).stream()
                    .filter(reference -> target.apply(reference).orElseThrow().equals(first))
                    .findFirst()
                    .orElseThrow();
            found.add(last.fault(closing.statement(), "closes a cycle of " + what + ": " + way(cycle)));
        }
        return found;
    }

    private static String way(List<Source> cycle) {
        String names = cycle.stream().limit(NAMES_MAX).map(Source::name).collect(Collectors.joining(" -> "));
        String more = cycle.size() > NAMES_MAX ? " -> " + (cycle.size() - NAMES_MAX) + " more" : "";
        return names + more + " -> " + cycle.getFirst().name();
    }
}
