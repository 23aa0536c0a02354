"""Three services that need only Python. The first argument selects one."""
import json
import os
import sqlite3
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


def connect():
    return sqlite3.connect(os.environ["DATABASE"], timeout=5, isolation_level=None)


def write(id, account, cents):
    connect().execute("INSERT OR IGNORE INTO payments VALUES (?, ?, ?)", [id, account, cents])


def is_paid(id):
    return connect().execute("SELECT 1 FROM payments WHERE id = ?", [id]).fetchone()


def webhook(id, account, cents):
    """Bug: a check-then-act race between two threads."""
    if not is_paid(id):
        write(id, account, cents)


waiting = {}


def points(id, account, cents):
    """Bug: acknowledged points are buffered in memory for up to half a second."""
    waiting.setdefault(id, (account, cents))


def flush():
    while True:
        time.sleep(0.5)
        for id, payment in list(waiting.items()):
            if not is_paid(id):
                write(id, *payment)
            del waiting[id]


def locked(id, account, cents):
    """Correct: while a request holds the key, others get 409. An abandoned lock expires after three seconds."""
    now = time.time()
    lock = "INSERT INTO locks VALUES (?, ?) ON CONFLICT DO UPDATE SET ends = excluded.ends WHERE ends < ?"
    if is_paid(id):
        return 200
    if connect().execute(lock, [id, now + 3, now]).rowcount == 0:
        return 409
    write(id, account, cents)


class Handler(BaseHTTPRequestHandler):
    def respond(self, status, body):
        self.send_response(status)
        if status == 409:
            self.send_header("Retry-After", "1")
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())

    def do_POST(self):
        cents = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["cents"]
        status = pay(self.headers["Idempotency-Key"], self.path.split("/")[2], cents)
        self.respond(status or 201, {})

    def do_GET(self):
        account = self.path.split("/")[2]
        known = dict(connect().execute("SELECT rowid, cents FROM payments WHERE account = ?", [account]))
        late = [cents for id, (owner, cents) in list(waiting.items()) if owner == account and not is_paid(id)]
        self.respond(200, {"cents": sum(known.values()) + sum(late)})


pay = {"webhook": webhook, "points": points, "locked": locked}[sys.argv[1]]
unique = "UNIQUE" if pay is locked else ""
connect().executescript(
    f"""PRAGMA journal_mode = WAL;
    CREATE TABLE IF NOT EXISTS payments (id TEXT {unique}, account TEXT, cents INTEGER);
    CREATE TABLE IF NOT EXISTS locks (id TEXT PRIMARY KEY, ends REAL);"""
)
threading.Thread(target=flush, daemon=True).start()
ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
