package io.hotfleet.system.windows;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hotfleet.stack.postgres.DatabaseAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/// An application that connects to its database when it starts, and never again. `/health` runs a query, and `/restart`
/// stands for the restart of its Windows service.
final class FragileApplication implements AutoCloseable {
    private final DatabaseAddress database;
    private final HttpServer listener =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private Connection connection;
    private int restarts;

    FragileApplication(DatabaseAddress database) throws IOException, SQLException {
        this.database = database;
        connection = connect();
        listener.createContext("/health", exchange -> respond(exchange, works()));
        listener.createContext("/restart", exchange -> respond(exchange, restart()));
        listener.start();
    }

    String url() {
        return "http://127.0.0.1:" + listener.getAddress().getPort();
    }

    synchronized boolean works() {
        try (Statement statement = connection.createStatement()) {
            return statement.execute("select 1");
        } catch (SQLException lost) {
            return false;
        }
    }

    synchronized int restarts() {
        return restarts;
    }

    private synchronized boolean restart() {
        restarts++;
        try {
            connection.close();
            connection = connect();
            return true;
        } catch (SQLException unreachable) {
            return false;
        }
    }

    private Connection connect() throws SQLException {
        String url = "jdbc:postgresql://%s:%d/postgres".formatted(database.host(), database.port());
        return DriverManager.getConnection(url, database.user(), database.password());
    }

    private static void respond(HttpExchange exchange, boolean succeeded) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(succeeded ? 200 : 500, -1);
        }
    }

    @Override
    public synchronized void close() throws SQLException {
        listener.stop(0);
        connection.close();
    }
}
