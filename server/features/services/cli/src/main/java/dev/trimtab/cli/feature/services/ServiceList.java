package dev.trimtab.cli.feature.services;

import dev.trimtab.cli.client.Call;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.contract.services.ServiceDto;
import dev.trimtab.contract.services.ServiceOfferDto;
import dev.trimtab.contract.services.ServicesApi;
import java.util.List;
import java.util.Optional;

/** The services that the caller sees. */
record ServiceList(List<ServiceDto> all) {

    static ServiceList read(ApiClient api) {
        return new ServiceList(Call.of(ServicesApi.LIST_SERVICES).send(api).services());
    }

    Optional<ServiceDto> find(String name) {
        return all.stream().filter(service -> service.name().equals(name)).findAny();
    }

    ServiceDto require(String name) {
        return find(name)
                .orElseThrow(
                        () -> new WrongInputException("there is no service '" + name + "', or you may not see it"));
    }

    /** The targets that hold a service's instances. */
    static List<String> targets(ServiceDto service) {
        return service.offers().stream().map(ServiceOfferDto::target).toList();
    }

    List<ServiceDto> requireOn(String target) {
        List<ServiceDto> offered = all.stream()
                .filter(service -> targets(service).contains(target))
                .toList();
        if (offered.isEmpty()) {
            throw new WrongInputException("no service is offered on target '" + target + "', or you may not see it");
        }
        return offered;
    }
}
