import java.io.BufferedReader;
import java.io.FileReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.Reader;
import java.io.StringReader;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.management.ObjectName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import kafka.Kafka$;
import kafka.server.KafkaConfig;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.ssl.SslFactory;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;

/**
 * A JVM that does with Kafka's own classes what it is told on its standard input, line by line,
 * fields apart by tabs. Each line is answered with one of: "ok", with what was asked for where
 * there is such a thing, or "no" and why not.
 *
 * <pre>
 * check   LINE...         would Kafka take these properties? (its config classes alone)
 * secure  FILE LISTENER   would SslFactory and JaasContext take the settings of this listener?
 * map     RULES SUBJECT   the name that SslPrincipalMapper gives to a certificate's subject
 * format  ARGUMENT...     StorageTool format
 * start   FILE SECONDS    start the server that kafka.Kafka would start
 * stop    SECONDS         stop it again, cleanly
 * run     CLASS ARGUMENT  call another program's main, which goes on in the background
 * number  BEAN ATTRIBUTE  what the JVM's management says
 * </pre>
 *
 * It ends with its standard input, so that it never outlives the test that started it.
 */
public final class Host {
    private static final PrintStream ANSWERS = System.out;
    private static final int BUFFER_BYTES = 1 << 16;

    /** Fails when Kafka wants to end the process. */
    private static volatile CompletableFuture<Void> ending = new CompletableFuture<>();
    private static Object server;

    private interface Action {
        void run() throws Exception;
    }

    private static final class Exit extends Error {
        final int status;

        Exit(int status, Object message) {
            super("Kafka wants to end: " + message);
            this.status = status;
        }
    }

    public static void main(String[] none) throws Exception {
        System.setOut(System.err);
        catchExits();
        BufferedReader orders =
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        String order;
        while ((order = orders.readLine()) != null) {
            String answer;
            try {
                answer = obey(order.split("\t"));
            } catch (Throwable refusal) {
                answer = "no\t" + words(refusal);
            }
            ANSWERS.println(answer);
            ANSWERS.flush();
        }
        Runtime.getRuntime().halt(0);
    }

    private static String obey(String[] order) throws Exception {
        switch (order[0]) {
            case "check":
                String lines = String.join("\n", Arrays.copyOfRange(order, 1, order.length));
                KafkaConfig.fromProps(properties(new StringReader(lines)), false);
                return "ok";
            case "secure":
                configureSecurity(propertiesOf(order[1]), ListenerName.normalised(order[2]));
                return "ok";
            case "map":
                return "ok\t" + SslPrincipalMapper.fromRules(order[1]).getName(order[2]);
            case "format":
                return format(Arrays.copyOfRange(order, 1, order.length));
            case "start":
                Properties properties = propertiesOf(order[1]);
                within(Integer.parseInt(order[2]), () -> start(properties));
                return "ok";
            case "stop":
                within(Integer.parseInt(order[1]), Host::stop);
                return "ok";
            case "run":
                Method main = Class.forName(order[1]).getMethod("main", String[].class);
                String[] arguments = {order[2]};
                inBackground(() -> main.invoke(null, (Object) arguments));
                return "ok";
            case "number":
                return "ok\t" + ManagementFactory.getPlatformMBeanServer()
                    .getAttribute(new ObjectName(order[1]), order[2]);
            default:
                return "no\tthere is no such order";
        }
    }

    /** Does what ChannelBuilders does for an inter-broker listener with SASL_SSL. */
    private static void configureSecurity(Properties properties, ListenerName listener)
            throws Exception {
        Map<String, Object> settings = KafkaConfig.fromProps(properties, false)
            .valuesWithPrefixOverride(listener.configPrefix());
        for (Object mechanism : (List<?>) settings.get("sasl.enabled.mechanisms")) {
            JaasContext.loadServerContext(listener, (String) mechanism, settings);
        }

        Class<?> mode = firstClass("org.apache.kafka.common.network.ConnectionMode",
            "org.apache.kafka.common.network.Mode");
        Constructor<SslFactory> factory =
            SslFactory.class.getConstructor(mode, String.class, boolean.class);
        boolean triesHandshake = true;
        SslFactory server =
            factory.newInstance(mode.getField("SERVER").get(null), null, triesHandshake);
        server.configure(settings);
        SslFactory client = factory.newInstance(mode.getField("CLIENT").get(null), null, false);
        client.configure(settings);
        // The handshake in configure() does not verify the host name.
        handshake(client.createSslEngine("localhost", 0), server.createSslEngine("localhost", 0));
    }

    private static void handshake(SSLEngine client, SSLEngine server) throws Exception {
        ByteBuffer toServer = ByteBuffer.allocate(BUFFER_BYTES);
        ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);
        client.beginHandshake();
        server.beginHandshake();
        while (client.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
            exchangeRecord(client, toClient, toServer);
            exchangeRecord(server, toServer, toClient);
        }
    }

    private static void exchangeRecord(SSLEngine engine, ByteBuffer input, ByteBuffer output)
            throws Exception {
        engine.unwrap(input.flip(), ByteBuffer.allocate(BUFFER_BYTES));
        input.compact();
        Runnable task;
        while ((task = engine.getDelegatedTask()) != null) {
            task.run();
        }
        engine.wrap(ByteBuffer.allocate(0), output);
    }

    private static String format(String[] arguments) throws Exception {
        String[] command = new String[arguments.length + 1];
        command[0] = "format";
        System.arraycopy(arguments, 0, command, 1, arguments.length);
        Class<?> tool = Class.forName("kafka.tools.StorageTool");
        Object status;
        try {
            status = tool.getMethod("execute", String[].class, PrintStream.class)
                .invoke(null, command, System.err);
        } catch (NoSuchMethodException olderRelease) {
            return runUntilExit(tool, command);
        }
        return status.equals(0) ? "ok" : "no\tStorageTool ended with " + status;
    }

    private static String runUntilExit(Class<?> tool, String[] command) throws Exception {
        try {
            tool.getMethod("main", String[].class).invoke(null, (Object) command);
        } catch (InvocationTargetException ended) {
            if (!(ended.getCause() instanceof Exit exit && exit.status == 0)) {
                throw ended;
            }
        } finally {
            ending = new CompletableFuture<>();
        }
        return "ok";
    }

    private static void start(Properties properties) throws Exception {
        Object built = build(properties);
        server = built;
        built.getClass().getMethod("startup").invoke(built);
    }

    private static Object build(Properties properties) throws Exception {
        try {
            Method builder = Kafka$.class.getDeclaredMethod("buildServer", Properties.class);
            builder.setAccessible(true);
            return builder.invoke(Kafka$.MODULE$, properties);
        } catch (NoSuchMethodException beforeKraft) {
            return Class.forName("kafka.server.KafkaServerStartable")
                .getMethod("fromProps", Properties.class).invoke(null, properties);
        }
    }

    private static void stop() throws Exception {
        if (server != null) {
            server.getClass().getMethod("shutdown").invoke(server);
            server.getClass().getMethod("awaitShutdown").invoke(server);
        }
        server = null;
        ending = new CompletableFuture<>();
    }

    /** Does it in a thread of its own, until it is done, fails, or Kafka wants to end the process. */
    private static void within(int seconds, Action action) throws Exception {
        CompletableFuture<Void> done = inBackground(action);
        try {
            CompletableFuture.anyOf(done, ending).get(seconds, TimeUnit.SECONDS);
        } catch (TimeoutException late) {
            throw new TimeoutException("not done within " + seconds + " s");
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof Exception
                ? (Exception) failed.getCause() : failed;
        }
    }

    private static CompletableFuture<Void> inBackground(Action action) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        Thread thread = new Thread(() -> {
            try {
                action.run();
                done.complete(null);
            } catch (Throwable failure) {
                failure.printStackTrace();
                done.completeExceptionally(failure);
            }
        });
        thread.setDaemon(true);
        thread.start();
        return done;
    }

    private static Properties propertiesOf(String file) throws Exception {
        try (Reader reader = new FileReader(file, StandardCharsets.ISO_8859_1)) {
            return properties(reader);
        }
    }

    private static Properties properties(Reader reader) throws Exception {
        Properties properties = new Properties();
        properties.load(reader);
        return properties;
    }

    /** The innermost reason, on one line. */
    private static String words(Throwable refusal) {
        Throwable reason = refusal;
        while (reason.getCause() != null) {
            reason = reason.getCause();
        }
        return (reason.getClass().getSimpleName() + ": " + reason.getMessage())
            .replaceAll("\\s+", " ");
    }

    /** Kafka ends a process by a class that moved; here that is a failure of what was asked. */
    private static void catchExits() throws Exception {
        Class<?> exit = firstClass("org.apache.kafka.common.utils.internals.Exit",
            "org.apache.kafka.common.utils.Exit");
        Class<?> procedure = Class.forName(exit.getName() + "$Procedure");
        Object refusing = Proxy.newProxyInstance(Host.class.getClassLoader(),
            new Class<?>[] {procedure}, (proxy, method, arguments) -> {
                Error wanted = new Exit((int) arguments[0], arguments[1]);
                ending.completeExceptionally(wanted);
                throw wanted;
            });
        exit.getMethod("setExitProcedure", procedure).invoke(null, refusing);
        exit.getMethod("setHaltProcedure", procedure).invoke(null, refusing);
    }

    private static Class<?> firstClass(String... names) throws ClassNotFoundException {
        for (String name : names) {
            try {
                return Class.forName(name);
            } catch (ClassNotFoundException moved) {
                continue;
            }
        }
        throw new ClassNotFoundException(String.join(" or ", names));
    }
}
