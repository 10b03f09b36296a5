package dev.trimtab.api.platform;

/** A warning that a feature adds to the checklist of {@code trimtab doctor}. */
public record Advice(String check, String text, String remedy) {}
