package dev.trimtab.onboarding.yang;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.contract.onboarding.AnnouncedModuleDto;
import dev.trimtab.contract.onboarding.DeviceAdviceDto;
import dev.trimtab.contract.onboarding.ModuleFamilyDto;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.vendor.DeviceProfile;
import dev.trimtab.core.vendor.Vendor;
import dev.trimtab.core.vendor.Vendor.Family;
import dev.trimtab.core.vendor.Vendors;
import dev.trimtab.southbound.gnmi.GnmiProbe;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Derives the settings of a connection, a model and a repository from a device's Capabilities. It contacts nobody. */
public record DeviceAdvice(Models models, YangRepositories repositories) {
    /** The name of a family, and the origin that reaches it. */
    public static final String OPENCONFIG = "openconfig";

    /** Asks for the modules of all families, of which the caller will name some. */
    public static final String ALL = "all";

    /**
     * Advises on a device.
     *
     * @param given the settings of its connection as they were written, without defaults
     * @param wanted {@link #OPENCONFIG}, {@link #ALL}, or empty for the family of a stored model that fits, or else the vendor's usual one
     * @param own the files that users have added
     */
    public DeviceAdviceDto of(GnmiProbe.Capabilities device, JsonNode given, String wanted, List<Vendor> own) {
        Announced all = Announced.of(device.modules().stream()
                .map(one -> new AnnouncedModuleDto(one.name(), one.version(), one.features()))
                .toList());
        Optional<Vendor> known = Vendors.shownBy(all.names(), own);
        Vendor vendor = known.orElse(Vendors.STANDARD);
        List<Family> families = vendor.familiesOf(all.names());
        boolean wantsOpenConfig =
                wanted.equals(OPENCONFIG) || given.path("origin").asText().equals(OPENCONFIG);
        Family family = families.stream()
                .filter(one -> wantsOpenConfig
                        ? one.name().equals(OPENCONFIG)
                        : wanted.isEmpty()
                                && !given.has("origin")
                                && ModelFit.best(models, all.narrowed(vendor, one), vendor)
                                        .isPresent())
                .findFirst()
                .or(() -> families.stream().findFirst())
                .orElse(null);
        Announced announced = all.narrowed(vendor, wanted.equals(ALL) ? null : family);
        ObjectNode connection = Json.object().put("profile", vendor.profile());
        if (!vendor.isBuiltIn()) {
            put(vendor.settings(), connection);
        }
        DeviceProfile profile = DeviceProfile.named(given.path("profile").asText(vendor.profile()))
                .with(name -> Optional.ofNullable(given.has(name) ? given.get(name) : connection.get(name))
                        .map(JsonNode::asText));
        encoding(profile, device.encodings()).ifPresent(encoding -> connection.put("encoding", encoding));
        Optional.ofNullable(family).ifPresent(one -> put(one.settings(), connection));
        return new DeviceAdviceDto(connection, announced.dtos(), repositories.urls())
                .withFamily(family == null || wanted.equals(ALL) ? null : dto(family, families))
                .withModel(ModelFit.best(models, announced, vendor).orElse(null))
                .withVendor(vendor.isBuiltIn() ? null : vendor.name())
                .withRepository(known.flatMap(this::repository).orElse(null));
    }

    private static void put(Map<String, String> settings, ObjectNode connection) {
        settings.forEach((name, value) -> {
            switch (name) {
                case "wrap-values", "scalar-leaves", "split-root", "master-arbitration" ->
                    connection.put(name, Boolean.parseBoolean(value));
                case "message-bytes-max" -> connection.put(name, Long.parseLong(value));
                default -> connection.put(name, value);
            }
        });
    }

    private static ModuleFamilyDto dto(Family family, List<Family> all) {
        return new ModuleFamilyDto(
                family.name(),
                family.cost(),
                all.stream()
                        .filter(one -> !one.equals(family))
                        .map(Family::name)
                        .toList());
    }

    /** The profile's own, unless the device lists only others. Returns empty if the server speaks none of them. */
    private static Optional<String> encoding(DeviceProfile profile, List<String> offered) {
        return Stream.concat(Stream.of(profile.encoding()), Stream.of(DeviceProfile.Encoding.values()))
                .map(DeviceProfile.Encoding::name)
                .filter(name -> offered.isEmpty() || offered.contains(name))
                .findFirst()
                .map(name -> name.toLowerCase(Locale.ROOT).replace('_', '-'));
    }

    private Optional<String> repository(Vendor vendor) {
        return repositories.urls().stream()
                .filter(url -> YangRepositories.isOf(vendor, url))
                .findFirst()
                .or(vendor::url);
    }
}
