package dev.trimtab.cli.local;

import dev.trimtab.client.WrongInputException;
import java.lang.reflect.InvocationTargetException;
import java.util.List;

/** A program of the distribution. It prints to the process's own streams, and ends the process itself when it fails. */
enum Program {
    SERVER("dev.trimtab.app.Main"),
    SERVICE_TESTS("dev.trimtab.app.ServiceTestMain"),
    DEMO("dev.trimtab.fixtures.demo.DemoMain"),
    SD_CORE("dev.trimtab.adapter.sdcore.SdCoreAdapter"),
    PLUGIN_HOST("dev.trimtab.pluginhost.PluginHost"),
    MODEL_TOOLS("dev.trimtab.modeltools.Main");

    private final String mainClass;

    Program(String mainClass) {
        this.mainClass = mainClass;
    }

    /** Runs its main method in this process. */
    void run(List<String> arguments) throws Exception {
        Class<?> main;
        try {
            main = Class.forName(mainClass);
        } catch (ClassNotFoundException _) {
            throw new WrongInputException(
                    "this command needs " + mainClass + ", which is not on the class path; start it with bin/trimtab");
        }
        try {
            main.getMethod("main", String[].class).invoke(null, (Object) arguments.toArray(String[]::new));
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }
}
