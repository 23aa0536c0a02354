// Command porcupine checks histories for linearizability with Porcupine. It reads one JSON history per line on stdin
// and writes one JSON verdict per line on stdout. The model shares no code with the course's key-value state machine.
package main

import (
	"encoding/json"
	"io"
	"log"
	"maps"
	"math"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/anishathalye/porcupine"
)

type operation struct {
	Command string // `get k`, `set k v`, `add k n` or `cas k from to`.
	Call    int64
	Return  *int64 // Nil without a response: the command can take effect at any later time, or never.
	Output  any
}

type command struct {
	verb, key string
	args      []float64
}

func parse(text string) command {
	words := strings.Fields(text)
	c := command{verb: words[0], key: words[1]}
	for _, word := range words[2:] {
		number, err := strconv.ParseFloat(word, 64)
		must(err)
		c.args = append(c.args, number)
	}
	return c
}

// apply returns the next value of a key and the command's output. A missing key is nil.
func apply(value any, c command) (next, output any) {
	switch c.verb {
	case "get":
		return value, value
	case "set":
		return c.args[0], c.args[0]
	case "add":
		old, _ := value.(float64)
		return old + c.args[0], old + c.args[0]
	case "cas":
		if value == any(c.args[0]) {
			return c.args[1], true
		}
		return value, false
	}
	panic("unknown command " + c.verb)
}

// checkKey limits the search by model steps instead of a timeout, so that machine load can't change a verdict.
func checkKey(history []porcupine.Operation, stepsLeft int) string {
	model := porcupine.Model{
		Init: func() any { return nil },
		Step: func(value, input, output any) (bool, any) {
			if stepsLeft--; stepsLeft < 0 {
				return false, value
			}
			next, expected := apply(value, input.(command))
			op := output.(operation)
			return op.Return == nil || op.Output == expected, next
		},
		Hash: func(value any) uint64 {
			number, _ := value.(float64)
			return math.Float64bits(number)
		},
	}
	if porcupine.CheckOperations(model, history) {
		return "linearizable"
	}
	if stepsLeft < 0 {
		return "undecided"
	}
	return "not linearizable"
}

// check handles the keys one at a time. Porcupine's own partitioning runs them concurrently, and they would race for
// the step budget.
func check(operations []operation, stepsPerKey int) string {
	byKey := map[string][]porcupine.Operation{}
	for _, op := range operations {
		end := int64(math.MaxInt64)
		if op.Return != nil {
			end = *op.Return
		}
		c := parse(op.Command)
		byKey[c.key] = append(byKey[c.key], porcupine.Operation{Input: c, Call: op.Call, Output: op, Return: end})
	}
	verdict := "linearizable"
	for _, key := range slices.Sorted(maps.Keys(byKey)) {
		switch checkKey(byKey[key], stepsPerKey) {
		case "not linearizable":
			return "not linearizable"
		case "undecided":
			verdict = "undecided"
		}
	}
	return verdict
}

func main() {
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for {
		var request struct {
			StepsPerKey int
			Operations  []operation
		}
		err := in.Decode(&request)
		if err == io.EOF {
			return
		}
		must(err)
		must(out.Encode(check(request.Operations, request.StepsPerKey)))
	}
}

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
