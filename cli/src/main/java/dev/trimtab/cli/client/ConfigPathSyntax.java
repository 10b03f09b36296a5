package dev.trimtab.cli.client;

import dev.trimtab.cli.client.ConfigPath.Element;
import dev.trimtab.client.WrongInputException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads a path's text form, so that a mistake is found before anything is sent.
 *
 * <p>A backslash takes what follows as it is; in a key's value only the closing bracket and the backslash need one. Source: the gNMI
 * path string conventions of OpenConfig.
 */
final class ConfigPathSyntax {
    private final String text;
    private int at;

    ConfigPathSyntax(String text) {
        this.text = text;
    }

    List<Element> elements() {
        List<Element> elements = new ArrayList<>();
        skip('/');
        while (at < text.length()) {
            elements.add(element());
            if (at < text.length() && !skip('/')) {
                throw wrong("a key must be followed by '/' or another key");
            }
        }
        return elements;
    }

    private Element element() {
        String element = until("/[]");
        if (element.isEmpty()) {
            throw wrong("an element has no name");
        }
        Map<String, String> keys = new LinkedHashMap<>();
        while (skip('[')) {
            key(keys);
        }
        return new Element(element, keys);
    }

    private void key(Map<String, String> keys) {
        String name = until("=[]");
        if (name.isEmpty()) {
            throw wrong("a key has no name");
        }
        if (!skip('=')) {
            throw wrong("a key has no '='");
        }
        String value = until("]").replaceAll("\\\\(.)", "$1");
        if (!skip(']')) {
            throw wrong("a key has no closing ']'");
        }
        if (keys.putIfAbsent(name, value) != null) {
            throw wrong("key '" + name + "' is given twice");
        }
    }

    /** What stands before the first of {@code ends} that has no backslash before it. */
    private String until(String ends) {
        int from = at;
        while (at < text.length() && ends.indexOf(text.charAt(at)) < 0) {
            if (text.charAt(at++) == '\\' && at++ == text.length()) {
                at--;
                throw wrong("a backslash ends the text");
            }
        }
        return text.substring(from, at);
    }

    private boolean skip(char wanted) {
        boolean found = at < text.length() && text.charAt(at) == wanted;
        if (found) {
            at++;
        }
        return found;
    }

    private WrongInputException wrong(String reason) {
        return new WrongInputException("path '" + text + "' is wrong at character " + (at + 1) + ": " + reason);
    }
}
