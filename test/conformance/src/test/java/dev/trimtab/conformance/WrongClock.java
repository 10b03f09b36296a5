package dev.trimtab.conformance;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** An agent that puts the clock of {@code java.time} in one server process ahead, by the duration that a file has. */
public final class WrongClock {
    private static final String AHEAD = "trimtab.test.clock-ahead";
    private static final String FILE = "clock";

    private WrongClock() {}

    /** Writes the agent into the folder of a node, and gives the option that runs it. */
    static String option(Path folder) throws IOException {
        var manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.putValue("Premain-Class", WrongClock.class.getName());
        attributes.putValue("Can-Redefine-Classes", "true");
        Path jar = folder.resolve("wrong-clock.jar");
        try (var out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
            out.putNextEntry(new JarEntry(WrongClock.class.getName().replace('.', '/') + ".class"));
            out.write(bytes(WrongClock.class));
        }
        set(folder, Duration.ZERO);
        return "-javaagent:" + jar + "=" + folder.resolve(FILE);
    }

    /** The node's clock follows in a moment. */
    static void set(Path folder, Duration ahead) throws IOException {
        Files.move(
                Files.writeString(folder.resolve(FILE + ".new"), ahead.toString()),
                folder.resolve(FILE),
                StandardCopyOption.ATOMIC_MOVE);
    }

    /** Runs in the server, before it starts. */
    public static void premain(String file, Instrumentation instrumentation) throws Exception {
        System.setProperty(AHEAD, Duration.ZERO.toString());
        ClassFile classes = ClassFile.of();
        byte[] clock = classes.transformClass(
                classes.parse(bytes(Clock.class)),
                ClassTransform.transformingMethodBodies(
                        method -> method.methodName().equalsString("currentInstant"), addsToResult()));
        instrumentation.redefineClasses(new ClassDefinition(Clock.class, clock));
        var _ = Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().daemon().factory())
                .scheduleWithFixedDelay(() -> read(Path.of(file)), 0, 200, TimeUnit.MILLISECONDS);
    }

    /** Turns {@code return x} into {@code return x.plus(Duration.parse(System.getProperty(AHEAD)))}. */
    private static CodeTransform addsToResult() {
        ClassDesc instant = ClassDesc.of("java.time.Instant");
        ClassDesc duration = ClassDesc.of("java.time.Duration");
        return (code, element) -> {
            if (element instanceof ReturnInstruction) {
                code.loadConstant(AHEAD)
                        .invokestatic(
                                ClassDesc.of("java.lang.System"),
                                "getProperty",
                                MethodTypeDesc.of(ConstantDescs.CD_String, ConstantDescs.CD_String))
                        .invokestatic(
                                duration, "parse", MethodTypeDesc.of(duration, ClassDesc.of("java.lang.CharSequence")))
                        .invokevirtual(
                                instant,
                                "plus",
                                MethodTypeDesc.of(instant, ClassDesc.of("java.time.temporal.TemporalAmount")));
            }
            code.with(element);
        };
    }

    private static void read(Path file) {
        try {
            System.setProperty(AHEAD, Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] bytes(Class<?> type) throws IOException {
        try (InputStream in = type.getResourceAsStream(type.getSimpleName() + ".class")) {
            return in.readAllBytes();
        }
    }
}
