# Buggy, with Flask and SQLite: a check-then-act race between two threads.
import os
import sqlite3

from flask import Flask, request

app = Flask(__name__)


def connect():
    return sqlite3.connect(os.environ["DATABASE"], timeout=5, isolation_level=None)


connect().executescript(
    """PRAGMA journal_mode = WAL;
    CREATE TABLE IF NOT EXISTS payments (id TEXT, account TEXT, cents INTEGER);"""
)


@app.get("/accounts/<account>")
def balance(account):
    row = connect().execute("SELECT coalesce(sum(cents), 0) FROM payments WHERE account = ?", [account]).fetchone()
    return {"cents": row[0]}


@app.post("/accounts/<account>")
def pay(account):
    db, id = connect(), request.headers["idempotency-key"]
    if not db.execute("SELECT 1 FROM payments WHERE id = ?", [id]).fetchone():
        db.execute("INSERT INTO payments VALUES (?, ?, ?)", [id, account, request.get_json()["cents"]])
    return {}, 201


app.run("127.0.0.1", int(os.environ["PORT"]), threaded=True)
