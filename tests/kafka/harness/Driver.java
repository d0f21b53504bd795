import java.io.BufferedReader;
import java.io.FileOutputStream;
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
import java.time.Duration;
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
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.ssl.SslFactory;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.apache.kafka.common.utils.Utils;
import scala.Option;

/**
 * Runs Kafka's classes on command. Each line of the standard input is a command with
 * tab-separated fields. The reply is "ok", optionally with a value, or "error" with a message.
 *
 * <pre>
 * check   LINE...         validate properties with KafkaConfig, without starting a node
 * secure  FILE LISTENER   validate a listener's settings with SslFactory and JaasContext
 * map     RULES SUBJECT   map a certificate's subject with SslPrincipalMapper
 * format  ARGUMENT...     run StorageTool format
 * start   FILE SECONDS    start the server that kafka.Kafka would start
 * stop    SECONDS         shut the server down gracefully
 * discard SECONDS         shut a KRaft server down without waiting for its controller
 * log     FILE            append all further output to another file
 * run     CLASS ARGUMENT  run another program's main method in the background
 * jmx     BEAN ATTRIBUTE  read a JMX attribute
 * connect FILE            describe the cluster with a client.properties, as Kafka's tools do
 * token   FILE            create a delegation token, and reply with its ID and HMAC
 * </pre>
 *
 * The JVM exits when its standard input closes, so it never outlives the test that started it.
 */
public final class Driver {
    private static final PrintStream REPLIES = System.out;
    private static final int BUFFER_BYTES = 1 << 16;

    /** Completes exceptionally when Kafka tries to exit the process. */
    private static volatile CompletableFuture<Void> exitAttempt = new CompletableFuture<>();
    private static Object server;

    private interface Action {
        void run() throws Exception;
    }

    private static final class Exit extends Error {
        final int status;

        Exit(int status, Object message) {
            super("Kafka tried to exit: " + message);
            this.status = status;
        }
    }

    public static void main(String[] unused) throws Exception {
        System.setOut(System.err);
        catchExits();
        BufferedReader commands =
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        String command;
        while ((command = commands.readLine()) != null) {
            String reply;
            try {
                reply = execute(command.split("\t"));
            } catch (Throwable failure) {
                reply = "error\t" + rootCauseMessage(failure);
            }
            REPLIES.println(reply);
            REPLIES.flush();
        }
        Runtime.getRuntime().halt(0);
    }

    private static String execute(String[] command) throws Exception {
        switch (command[0]) {
            case "check":
                String lines = String.join("\n", Arrays.copyOfRange(command, 1, command.length));
                KafkaConfig.fromProps(properties(new StringReader(lines)), false);
                return "ok";
            case "secure":
                configureSecurity(loadProperties(command[1]), ListenerName.normalised(command[2]));
                return "ok";
            case "map":
                return "ok\t" + SslPrincipalMapper.fromRules(command[1]).getName(command[2]);
            case "format":
                return format(Arrays.copyOfRange(command, 1, command.length));
            case "start":
                Properties properties = loadProperties(command[1]);
                runWithTimeout(Integer.parseInt(command[2]), () -> start(properties));
                return "ok";
            case "stop":
                runWithTimeout(Integer.parseInt(command[1]), Driver::stop);
                return "ok";
            case "discard":
                runWithTimeout(Integer.parseInt(command[1]), Driver::discard);
                return "ok";
            case "log":
                System.setErr(new PrintStream(new FileOutputStream(command[1], true), true));
                System.setOut(System.err);
                return "ok";
            case "run":
                Method main = Class.forName(command[1]).getMethod("main", String[].class);
                String[] arguments = {command[2]};
                inBackground(() -> main.invoke(null, (Object) arguments));
                return "ok";
            case "jmx":
                return "ok\t" + ManagementFactory.getPlatformMBeanServer()
                    .getAttribute(new ObjectName(command[1]), command[2]);
            case "connect":
                try (Admin admin = Admin.create(Utils.loadProps(command[1]))) {
                    admin.describeCluster().nodes().get();
                    return "ok";
                }
            case "token":
                try (Admin admin = Admin.create(Utils.loadProps(command[1]))) {
                    DelegationToken token = admin.createDelegationToken().delegationToken().get();
                    return "ok\t" + token.tokenInfo().tokenId() + "\t" + token.hmacAsBase64String();
                }
            default:
                return "error\tunknown command";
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
        return status.equals(0) ? "ok" : "error\tStorageTool ended with " + status;
    }

    private static String runUntilExit(Class<?> tool, String[] command) throws Exception {
        try {
            tool.getMethod("main", String[].class).invoke(null, (Object) command);
        } catch (InvocationTargetException ended) {
            if (!(ended.getCause() instanceof Exit exit && exit.status == 0)) {
                throw ended;
            }
        } finally {
            exitAttempt = new CompletableFuture<>();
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
        exitAttempt = new CompletableFuture<>();
    }

    private static void discard() throws Exception {
        Method accessor = server.getClass().getDeclaredMethod("broker");
        accessor.setAccessible(true);
        Option<?> broker = (Option<?>) accessor.invoke(server);
        if (broker.isDefined()) {
            Method shutdown = broker.get().getClass().getMethod("shutdown", Duration.class);
            shutdown.invoke(broker.get(), Duration.ZERO);
        }
        stop();
    }

    /** Runs an action in a thread, and waits until it returns, throws, or Kafka tries to exit. */
    private static void runWithTimeout(int seconds, Action action) throws Exception {
        CompletableFuture<Void> done = inBackground(action);
        try {
            CompletableFuture.anyOf(done, exitAttempt).get(seconds, TimeUnit.SECONDS);
        } catch (TimeoutException timeout) {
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

    private static Properties loadProperties(String file) throws Exception {
        try (Reader reader = new FileReader(file, StandardCharsets.ISO_8859_1)) {
            return properties(reader);
        }
    }

    private static Properties properties(Reader reader) throws Exception {
        Properties properties = new Properties();
        properties.load(reader);
        return properties;
    }

    /** Returns the class and the message of the root cause, on one line. */
    private static String rootCauseMessage(Throwable failure) {
        Throwable reason = failure;
        while (reason.getCause() != null) {
            reason = reason.getCause();
        }
        return (reason.getClass().getSimpleName() + ": " + reason.getMessage())
            .replaceAll("\\s+", " ");
    }

    /** Makes Kafka's Exit class, whose package varies by release, fail the command instead. */
    private static void catchExits() throws Exception {
        Class<?> exit = firstClass("org.apache.kafka.common.utils.internals.Exit",
            "org.apache.kafka.common.utils.Exit");
        Class<?> procedure = Class.forName(exit.getName() + "$Procedure");
        Object throwingProcedure = Proxy.newProxyInstance(Driver.class.getClassLoader(),
            new Class<?>[] {procedure}, (proxy, method, arguments) -> {
                Error error = new Exit((int) arguments[0], arguments[1]);
                exitAttempt.completeExceptionally(error);
                throw error;
            });
        exit.getMethod("setExitProcedure", procedure).invoke(null, throwingProcedure);
        exit.getMethod("setHaltProcedure", procedure).invoke(null, throwingProcedure);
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
