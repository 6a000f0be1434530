package io.hotfleet.system.windows;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/// The network between a machine and a service. It passes every request on, and loses the answers to some.
final class Relay implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final URI service;
    private volatile Predicate<String> loses = _ -> false;
    private final List<StringBuffer> requests = new CopyOnWriteArrayList<>();
    private final List<Socket> callers = new CopyOnWriteArrayList<>();

    Relay(String url) throws IOException {
        service = URI.create(url);
        inBackground(() -> {
            while (!listener.isClosed()) {
                Socket caller = listener.accept();
                callers.add(caller);
                inBackground(() -> answer(caller));
            }
            return null;
        });
    }

    String url() {
        return "http://127.0.0.1:" + listener.getLocalPort();
    }

    void loseAnswersTo(String partOfRequest) {
        loses = request -> request.contains(partOfRequest);
    }

    /// @param decision is asked once the service has handled a request
    void loseAnswersIf(Predicate<String> decision) {
        loses = decision;
    }

    void loseOneAnswerTo(String partOfRequest) {
        AtomicBoolean lost = new AtomicBoolean();
        loses = request -> request.contains(partOfRequest) && !lost.getAndSet(true);
    }

    /// The reports as the machines sent them, without those of progress.
    List<JsonNode> reports() {
        return requests.stream()
                .map(StringBuffer::toString)
                .filter(request -> request.contains("/reports HTTP") && !request.contains("PROGRESS"))
                .map(request -> Json.parse(request.substring(request.indexOf("\r\n\r\n")))
                        .get(0))
                .toList();
    }

    List<String> requests(String partOfRequest) {
        return requests.stream()
                .map(StringBuffer::toString)
                .filter(request -> request.contains(partOfRequest))
                .toList();
    }

    /// How many connections have been opened.
    int connections() {
        return callers.size();
    }

    void forgetRequests() {
        requests.clear();
    }

    void heal() {
        loses = _ -> false;
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket caller : callers) {
            caller.close();
        }
    }

    /// A connection carries one request after the other, so a request begins with the first bytes after a response.
    private Void answer(Socket caller) throws IOException {
        try (caller;
                Socket called = new Socket(service.getHost(), service.getPort())) {
            AtomicReference<StringBuffer> unanswered = new AtomicReference<>();
            called.setTcpNoDelay(true);
            caller.setTcpNoDelay(true);
            inBackground(() -> ask(caller, called, unanswered));
            byte[] bytes = new byte[8192];
            for (int count; (count = called.getInputStream().read(bytes)) >= 0; ) {
                StringBuffer request = unanswered.getAndSet(null);
                if (request != null && loses.test(request.toString())) {
                    break;
                }
                caller.getOutputStream().write(bytes, 0, count);
            }
            return null;
        }
    }

    private Void ask(Socket caller, Socket called, AtomicReference<StringBuffer> unanswered) throws IOException {
        try (called) {
            byte[] bytes = new byte[8192];
            for (int count; (count = caller.getInputStream().read(bytes)) >= 0; ) {
                String text = new String(bytes, 0, count, StandardCharsets.ISO_8859_1);
                StringBuffer request = unanswered.get();
                if (request == null) {
                    request = new StringBuffer();
                    requests.add(request);
                    unanswered.set(request);
                }
                request.append(text);
                called.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
            }
            return null;
        }
    }

    /// Each ends with an exception when its socket is closed.
    private static void inBackground(Callable<Void> work) {
        Thread.startVirtualThread(new FutureTask<>(work));
    }
}
