package dev.trimtab.api.rest;

/** Adds resources to the REST edge. */
public interface RestExtension {
    /** Called once, before the routes of the models are added: those would take nearly any URL. */
    void routes(RestApi api);
}
