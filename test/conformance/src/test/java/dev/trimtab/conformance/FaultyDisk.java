package dev.trimtab.conformance;

import com.sun.tools.attach.VirtualMachine;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/**
 * An agent that makes the disk of one running server slow, or has it hang. The server's log is on that disk too. A file in the node's folder
 * says which, and deleting it mends the disk.
 */
public final class FaultyDisk {
    private static final String HANGS = "disk-hangs";
    private static final String IS_SLOW = "disk-is-slow";
    private static final Duration SLOW_FORCE = Duration.ofMillis(250);
    private static final String HOOK = "trimtab.test.disk-";

    private FaultyDisk() {}

    /** No write and no fsync of the process returns, until {@link #mend}. */
    static void hang(Path folder, long pid) throws Exception {
        attach(folder, pid);
        createPipe(folder.resolve(HANGS));
    }

    /** Opening this file blocks a thread in the kernel, until {@link #deletePipe}. */
    static void createPipe(Path pipe) throws IOException, InterruptedException {
        if (new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor() != 0) {
            throw new IOException("the pipe " + pipe + " cannot be created");
        }
    }

    static void deletePipe(Path pipe) throws IOException {
        try (var _ = new RandomAccessFile(pipe.toFile(), "rw")) {
            Files.deleteIfExists(pipe);
        }
    }

    /** Each fsync of the process takes a quarter of a second longer, until {@link #mend}. */
    static void slowDown(Path folder, long pid) throws Exception {
        attach(folder, pid);
        Files.createFile(folder.resolve(IS_SLOW));
    }

    static void mend(Path folder) throws IOException {
        deletePipe(folder.resolve(HANGS));
        Files.deleteIfExists(folder.resolve(IS_SLOW));
    }

    private static void attach(Path folder, long pid) throws Exception {
        Path jar = folder.resolve("faulty-disk.jar");
        if (Files.notExists(jar)) {
            var manifest = new Manifest();
            Attributes attributes = manifest.getMainAttributes();
            attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
            attributes.putValue("Agent-Class", FaultyDisk.class.getName());
            attributes.putValue("Can-Redefine-Classes", "true");
            try (var out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
                out.putNextEntry(new JarEntry(FaultyDisk.class.getName().replace('.', '/') + ".class"));
                out.write(bytes(FaultyDisk.class));
            }
        }
        System.setProperty("sun.tools.attach.attachTimeout", "180000"); // a busy server may need more than 10 s
        VirtualMachine server = VirtualMachine.attach(Long.toString(pid));
        try {
            server.loadAgent(jar.toString(), folder.toString());
        } finally {
            server.detach();
        }
    }

    /** Runs in the server. The JDK's classes cannot see this one, so they find its hooks among the system properties. */
    public static void agentmain(String folder, Instrumentation instrumentation) throws Exception {
        File hangs = new File(folder, HANGS);
        // A write keeps the carrier of a virtual thread, as a real one does.
        Runnable write = () -> {
            if (hangs.exists()) {
                try {
                    new FileInputStream(hangs).close();
                } catch (IOException _) {
                    // The disk has just been mended.
                }
            }
        };
        // An fsync polls, so its thread uses a little processor time. That must not count as progress.
        Runnable force = () -> {
            while (hangs.exists()) {
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            }
            if (Path.of(folder, IS_SLOW).toFile().exists()) {
                LockSupport.parkNanos(SLOW_FORCE.toNanos());
            }
        };
        System.getProperties().put(HOOK + "write", write);
        System.getProperties().put(HOOK + "force", force);
        addHooks(instrumentation, Class.forName("sun.nio.ch.FileChannelImpl"));
        addHooks(instrumentation, FileOutputStream.class);
    }

    private static void addHooks(Instrumentation instrumentation, Class<?> type) throws Exception {
        ClassFile classes = ClassFile.of();
        byte[] changed = bytes(type);
        for (String name : new String[] {"write", "force"}) {
            changed = classes.transformClass(
                    classes.parse(changed),
                    ClassTransform.transformingMethodBodies(
                            method -> method.methodName().equalsString(name), runsBeforeReturn(HOOK + name)));
        }
        instrumentation.redefineClasses(new ClassDefinition(type, changed));
    }

    /** Puts {@code ((Runnable) System.getProperties().get(hook)).run()} before each return. */
    private static CodeTransform runsBeforeReturn(String hook) {
        ClassDesc properties = ClassDesc.of("java.util.Properties");
        ClassDesc runnable = ClassDesc.of("java.lang.Runnable");
        return (CodeBuilder code, CodeElement element) -> {
            if (element instanceof ReturnInstruction) {
                code.invokestatic(ClassDesc.of("java.lang.System"), "getProperties", MethodTypeDesc.of(properties))
                        .loadConstant(hook)
                        .invokevirtual(
                                properties, "get", MethodTypeDesc.of(ConstantDescs.CD_Object, ConstantDescs.CD_Object))
                        .checkcast(runnable)
                        .invokeinterface(runnable, "run", ConstantDescs.MTD_void);
            }
            code.with(element);
        };
    }

    private static byte[] bytes(Class<?> type) throws IOException {
        try (InputStream in = type.getResourceAsStream(type.getSimpleName() + ".class")) {
            return in.readAllBytes();
        }
    }
}
