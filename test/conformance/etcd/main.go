// Command etcd runs unmodified etcd/raft nodes for the simulator. It reads one JSON request per line on stdin and
// writes one JSON response per line on stdout. It has no clock, disk or network of its own.
package main

import (
	cryptorand "crypto/rand"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"math/rand/v2"
	"os"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

type request struct {
	Op        string
	ID        uint64
	Value     uint64 // The seed, the message size limit in bytes, the transfer target or the snapshot index, by Op.
	Voters    []uint64
	PreVote   bool
	HardState *pb.HardState
	Snapshot  *pb.Snapshot
	Entries   []*pb.Entry
	Message   *pb.Message
	Data      []byte
}

type response struct {
	Term     uint64           `json:"term"`
	Vote     uint64           `json:"vote"`
	Lead     uint64           `json:"lead"`
	Commit   uint64           `json:"commit"`
	Role     raft.StateType   `json:"role"`
	Snapshot *pb.Snapshot     `json:"snapshot,omitempty"`
	Entries  []*pb.Entry      `json:"entries,omitempty"`
	Messages []*pb.Message    `json:"messages,omitempty"`
	Reads    []raft.ReadState `json:"reads,omitempty"`
	Panic    string           `json:"panic,omitempty"`
}

// storage has fixed members, so that the log can start at index 1 like the course's.
type storage struct {
	*raft.MemoryStorage
	members *pb.ConfState
}

func (s storage) InitialState() (*pb.HardState, *pb.ConfState, error) {
	state, _, err := s.MemoryStorage.InitialState()
	return state, s.members, err
}

type node struct {
	*raft.RawNode
	disk storage
}

var nodes = map[uint64]node{}

func main() {
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for {
		var req request
		err := in.Decode(&req)
		if err == io.EOF {
			return
		}
		must(err)
		must(out.Encode(handle(req)))
	}
}

// handle reports a failed assertion of etcd/raft instead of exiting: it can mean that one of our nodes broke the protocol.
func handle(req request) (r response) {
	defer func() {
		if cause := recover(); cause != nil {
			r = response{Panic: fmt.Sprint(cause)}
		}
	}()
	n := nodes[req.ID]
	switch req.Op {
	case "seed": // etcd/raft draws its election timeouts from crypto/rand.
		var seed [32]byte
		binary.LittleEndian.PutUint64(seed[:], req.Value)
		cryptorand.Reader = rand.NewChaCha8(seed)
		return r
	case "start":
		n = start(req)
		nodes[req.ID] = n
	case "tick":
		n.Tick()
	case "campaign":
		must(n.Campaign())
	case "step":
		must(n.Step(req.Message))
	case "propose":
		_ = n.Propose(req.Data) // The client retries a dropped proposal.
	case "read":
		n.ReadIndex(req.Data)
	case "transfer":
		n.TransferLeader(req.Value)
	case "compact":
		_, err := n.disk.CreateSnapshot(req.Value, n.disk.members, req.Data)
		must(err)
		must(n.disk.Compact(req.Value))
	default:
		panic("unknown op " + req.Op)
	}
	return drain(n)
}

func start(req request) node {
	disk := storage{raft.NewMemoryStorage(), &pb.ConfState{Voters: req.Voters}}
	if req.Snapshot != nil {
		must(disk.ApplySnapshot(req.Snapshot))
	}
	must(disk.Append(req.Entries))
	must(disk.SetHardState(req.HardState))
	raw, err := raft.NewRawNode(&raft.Config{
		ID: req.ID, Storage: disk, ElectionTick: 6, HeartbeatTick: 2, MaxSizePerMsg: req.Value, MaxInflightMsgs: 16,
		MaxCommittedSizePerReady: 1 << 20, PreVote: req.PreVote, CheckQuorum: req.PreVote,
		Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	})
	must(err)
	return node{raw, disk}
}

// drain runs the Ready loop until the node has no more work, and collects the output.
func drain(n node) (r response) {
	for n.HasReady() {
		ready := n.Ready()
		if !raft.IsEmptySnap(ready.Snapshot) {
			must(n.disk.ApplySnapshot(ready.Snapshot))
			r.Snapshot = ready.Snapshot
		}
		must(n.disk.Append(ready.Entries))
		r.Entries = append(r.Entries, ready.Entries...)
		r.Messages = append(r.Messages, ready.Messages...)
		r.Reads = append(r.Reads, ready.ReadStates...)
		n.Advance(ready)
		// The simulator doesn't report delivery. If the snapshot is lost, the next probe fails and it's sent again.
		for _, m := range ready.Messages {
			if m.GetType() == pb.MsgSnap {
				n.ReportSnapshot(m.GetTo(), raft.SnapshotFinish)
			}
		}
	}
	s := n.BasicStatus()
	r.Term, r.Vote, r.Commit, r.Lead, r.Role = s.GetTerm(), s.GetVote(), s.GetCommit(), s.Lead, s.RaftState
	return r
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
