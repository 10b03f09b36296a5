package dev.trimtab.app.yang;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.contract.credentials.AnnouncedModuleDto;
import dev.trimtab.contract.credentials.DeviceAdviceDto;
import dev.trimtab.core.target.DeviceProfile;
import dev.trimtab.core.target.Models;
import dev.trimtab.southbound.gnmi.GnmiProbe;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Derives the settings of a connection, a model and a repository from a device's Capabilities. It contacts nobody. */
public record DeviceAdvice(Models models, YangRepositories repositories) {
    private static final String OPENCONFIG = "openconfig";

    /** Advises on a device. The {@code given} settings of its connection are as they were written, without defaults. */
    public DeviceAdviceDto of(GnmiProbe.Capabilities device, JsonNode given) {
        Announced announced = Announced.of(device.modules().stream()
                .map(one -> new AnnouncedModuleDto(one.name(), one.version()))
                .toList());
        Optional<Publisher> publisher = Publisher.of(announced.names());
        String suggested = publisher.map(Publisher::profile).orElse("standard");
        DeviceProfile profile = DeviceProfile.named(given.path("profile").asText(suggested))
                .with(name -> Optional.ofNullable(given.get(name)).map(JsonNode::asText));
        ObjectNode connection = Json.object().put("profile", suggested);
        encoding(profile, device.encodings()).ifPresent(encoding -> connection.put("encoding", encoding));
        // A connection has one origin, and that of OpenConfig has no native modules.
        if (profile.origin().equals(OPENCONFIG)) {
            if (announced.names().stream().anyMatch(name -> name.startsWith(OPENCONFIG))) {
                announced.names().removeIf(name -> !name.contains(OPENCONFIG));
            } else {
                connection.put("origin", "");
            }
        }
        List<AnnouncedModuleDto> modules = announced.versions().entrySet().stream()
                .map(one -> new AnnouncedModuleDto(one.getKey(), one.getValue()))
                .toList();
        return new DeviceAdviceDto(connection, modules, repositories.urls())
                .withModel(ModelFit.best(models, announced).orElse(null))
                .withRepository(publisher.map(this::repository).orElse(null));
    }

    /** The profile's own, unless the device lists only others. Returns empty if the server speaks none of them. */
    private static Optional<String> encoding(DeviceProfile profile, List<String> offered) {
        return Stream.concat(Stream.of(profile.encoding()), Stream.of(DeviceProfile.Encoding.values()))
                .map(DeviceProfile.Encoding::name)
                .filter(name -> offered.isEmpty() || offered.contains(name))
                .findFirst()
                .map(name -> name.toLowerCase(Locale.ROOT).replace('_', '-'));
    }

    private String repository(Publisher publisher) {
        return repositories.urls().stream().filter(publisher::isAt).findFirst().orElse(publisher.url());
    }
}
