import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.concurrent.Executors;

/** Buggy, in Java: `synchronized` serializes payments, but each instance has its own lock. */
public class Wallet {
  static final String DATABASE = System.getenv("DATABASE_URL");

  public static void main(String[] words) throws Exception {
    try (Connection db = connect()) {
      db.createStatement().execute("CREATE TABLE IF NOT EXISTS payments (id TEXT, account TEXT, cents BIGINT)");
    }
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(System.getenv("PORT"))), 100);
    server.setExecutor(Executors.newFixedThreadPool(8));
    server.createContext("/accounts/", Wallet::answer);
    server.start();
  }

  static Connection connect() throws SQLException {
    return DriverManager.getConnection(DATABASE);
  }

  static void answer(HttpExchange exchange) {
    try (exchange) {
      var account = exchange.getRequestURI().getPath().split("/")[2];
      byte[] text;
      try {
        if (exchange.getRequestMethod().equals("POST")) {
          var body = new String(exchange.getRequestBody().readAllBytes());
          pay(exchange.getRequestHeaders().getFirst("Idempotency-Key"), account, Long.parseLong(body.replaceAll("\\D", "")));
        }
        text = ("{\"cents\":" + balance(account) + "}").getBytes();
        exchange.sendResponseHeaders(200, text.length);
      } catch (SQLException error) {
        text = error.toString().getBytes();
        exchange.sendResponseHeaders(500, text.length);
      }
      exchange.getResponseBody().write(text);
    } catch (java.io.IOException gone) {
      // The client has disconnected.
    }
  }

  static synchronized void pay(String id, String account, long cents) throws SQLException {
    try (Connection db = connect(); PreparedStatement find = db.prepareStatement("SELECT 1 FROM payments WHERE id = ?")) {
      find.setString(1, id);
      if (find.executeQuery().next()) return;
      try (PreparedStatement add = db.prepareStatement("INSERT INTO payments VALUES (?, ?, ?)")) {
        add.setString(1, id);
        add.setString(2, account);
        add.setLong(3, cents);
        add.execute();
      }
    }
  }

  static long balance(String account) throws SQLException {
    try (Connection db = connect(); PreparedStatement sum = db.prepareStatement("SELECT coalesce(sum(cents), 0) FROM payments WHERE account = ?")) {
      sum.setString(1, account);
      var row = sum.executeQuery();
      row.next();
      return row.getLong(1);
    }
  }
}
