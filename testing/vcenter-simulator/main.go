// A vCenter for the tests of the snapshot handler: govmomi's simulator, on loopback only.
//
// It prints its address, and then answers each line of its input with one line of JSON, until the input ends. The
// fields of a line are separated by tabs:
//
//	vm NAME UUID on|off            adds a virtual machine with that BIOS UUID
//	snapshot VM NAME DESCRIPTION   takes a snapshot, as an administrator would
//	list                           changes nothing
//
// Each answer lists the snapshots of all virtual machines, and the number of tasks that have not ended.
package main

import (
	"bufio"
	"context"
	"crypto/tls"
	"encoding/json"
	"encoding/pem"
	"flag"
	"fmt"
	"io"
	"log"
	"net/url"
	"os"
	"strings"

	"github.com/vmware/govmomi"
	"github.com/vmware/govmomi/find"
	"github.com/vmware/govmomi/object"
	"github.com/vmware/govmomi/simulator"
	"github.com/vmware/govmomi/vim25/mo"
	"github.com/vmware/govmomi/vim25/types"
)

type snapshot struct {
	VM          string `json:"vm"`
	ID          int32  `json:"id"`
	Name        string `json:"name"`
	Description string `json:"description"`
	HasMemory   bool   `json:"hasMemory"`
	Quiesced    bool   `json:"quiesced"`
}

type answer struct {
	Snapshots []snapshot `json:"snapshots"`
	OpenTasks int        `json:"openTasks"`
}

// An administrator's own session, which uses the same API as the handler.
type inventory struct {
	client   *govmomi.Client
	machines map[string]*object.VirtualMachine
}

var ctx = context.Background()

func main() {
	user := flag.String("user", "", "the only user who can sign in")
	password := flag.String("password", "", "that user's password")
	certificate := flag.String("certificate", "", "use TLS, and write the certificate to this file")
	taskMs := flag.Int("task-ms", 0, "how long it takes to create or remove a snapshot")
	flag.Parse()
	// The simulator logs harmless details, which would be taken for answers.
	log.SetOutput(io.Discard)

	// Without "LockHandoff": 0, a machine's properties could not be read while one of its tasks runs.
	simulator.TaskDelay.MethodDelay = map[string]int{"CreateSnapshotEx": *taskMs, "RemoveSnapshot": *taskMs, "LockHandoff": 0}
	model := simulator.VPX()
	model.Cluster, model.Machine = 0, 0
	defer model.Remove()
	check(model.Create())
	model.Service.Listen = &url.URL{Host: "127.0.0.1:0", User: url.UserPassword(*user, *password)}
	if *certificate != "" {
		model.Service.TLS = new(tls.Config)
	}
	server := model.Service.NewServer()
	if *certificate != "" {
		block := &pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}
		check(os.WriteFile(*certificate, pem.EncodeToMemory(block), 0o600))
	}
	vCenter := inventory{must(govmomi.NewClient(ctx, server.URL, true)), map[string]*object.VirtualMachine{}}

	fmt.Printf("%s://%s\n", server.URL.Scheme, server.URL.Host)
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		switch fields := strings.Split(lines.Text(), "\t"); fields[0] {
		case "vm":
			vCenter.add(fields[1], fields[2], fields[3] == "on")
		case "snapshot":
			check(must(vCenter.machines[fields[1]].CreateSnapshot(ctx, fields[2], fields[3], false, false)).Wait(ctx))
		case "list":
		default:
			panic("unknown command " + fields[0])
		}
		check(json.NewEncoder(os.Stdout).Encode(vCenter.state()))
	}
}

func (v inventory) add(name, uuid string, running bool) {
	finder := find.NewFinder(v.client.Client)
	datacenter := must(finder.DefaultDatacenter(ctx))
	pool := must(finder.SetDatacenter(datacenter).DefaultResourcePool(ctx))
	spec := types.VirtualMachineConfigSpec{
		Name:    name,
		Uuid:    uuid,
		GuestId: string(types.VirtualMachineGuestOsIdentifierOtherGuest),
		Files:   &types.VirtualMachineFileInfo{VmPathName: "[LocalDS_0]"},
	}
	task := must(must(datacenter.Folders(ctx)).VmFolder.CreateVM(ctx, spec, pool, nil))
	created := must(task.WaitForResult(ctx)).Result.(types.ManagedObjectReference)
	v.machines[name] = object.NewVirtualMachine(v.client.Client, created)
	if running {
		check(must(v.machines[name].PowerOn(ctx)).Wait(ctx))
	}
}

func (v inventory) state() answer {
	state := answer{Snapshots: []snapshot{}}
	for name, machine := range v.machines {
		// The tasks first, so that the snapshots include the result of each task that has ended.
		var properties mo.VirtualMachine
		check(machine.Properties(ctx, machine.Reference(), []string{"recentTask"}, &properties))
		for _, reference := range properties.RecentTask {
			var task mo.Task
			check(v.client.RetrieveOne(ctx, reference, []string{"info"}, &task))
			if task.Info.CompleteTime == nil {
				state.OpenTasks++
			}
		}
		check(machine.Properties(ctx, machine.Reference(), []string{"snapshot"}, &properties))
		if properties.Snapshot != nil {
			state.Snapshots = append(state.Snapshots, flatten(name, properties.Snapshot.RootSnapshotList)...)
		}
	}
	return state
}

func flatten(machine string, trees []types.VirtualMachineSnapshotTree) (all []snapshot) {
	for _, tree := range trees {
		// The API records a snapshot without memory as powered off.
		hasMemory := tree.State != types.VirtualMachinePowerStatePoweredOff
		all = append(all, snapshot{machine, tree.Id, tree.Name, tree.Description, hasMemory, tree.Quiesced})
		all = append(all, flatten(machine, tree.ChildSnapshotList)...)
	}
	return all
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
