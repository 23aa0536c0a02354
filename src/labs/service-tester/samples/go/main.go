// Correct, in Go: one statement stores the idempotency key and updates the balance.
package main

import (
	"database/sql"
	"encoding/json"
	"log"
	"net/http"
	"os"

	_ "github.com/lib/pq"
)

const pay = `WITH fresh AS (INSERT INTO seen VALUES ($1) ON CONFLICT DO NOTHING RETURNING id)
INSERT INTO accounts SELECT $2, $3 FROM fresh
ON CONFLICT (name) DO UPDATE SET cents = accounts.cents + excluded.cents`

func main() {
	db, err := sql.Open("postgres", os.Getenv("DATABASE_URL")+"?sslmode=disable")
	if err != nil {
		log.Fatal(err)
	}
	for _, table := range []string{"accounts (name TEXT PRIMARY KEY, cents BIGINT NOT NULL)", "seen (id TEXT PRIMARY KEY)"} {
		if _, err := db.Exec("CREATE TABLE IF NOT EXISTS " + table); err != nil {
			log.Print(err)
		}
	}
	http.HandleFunc("GET /accounts/{account}", func(w http.ResponseWriter, r *http.Request) {
		var cents int64
		err := db.QueryRow("SELECT cents FROM accounts WHERE name = $1", r.PathValue("account")).Scan(&cents)
		if err != nil && err != sql.ErrNoRows {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		json.NewEncoder(w).Encode(map[string]int64{"cents": cents})
	})
	http.HandleFunc("POST /accounts/{account}", func(w http.ResponseWriter, r *http.Request) {
		var body struct{ Cents int64 }
		json.NewDecoder(r.Body).Decode(&body)
		if _, err := db.Exec(pay, r.Header.Get("Idempotency-Key"), r.PathValue("account"), body.Cents); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		w.WriteHeader(http.StatusCreated)
	})
	log.Fatal(http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), nil))
}
