//go:build ignore

// Prints what the machine config of one release of Talos may hold, a line for each field: its type, its name, and what
// it takes. scripts/talos_types.sh compiles it within Talos' pkg/machinery, where the documents are registered.
package main

import (
	"encoding"
	"fmt"
	"path"
	"reflect"
	"strings"
	"time"

	"github.com/siderolabs/talos/pkg/machinery/config/internal/registry"
	_ "github.com/siderolabs/talos/pkg/machinery/config/types"
	"github.com/siderolabs/talos/pkg/machinery/nethelpers"
)

// formats maps the types that have their own text form to the words that head.txt explains.
var formats = map[string]string{
	"block.ByteSize":                  "size",
	"block.PercentageSize":            "size",
	"block.Size":                      "size",
	"cel.Expression":                  "text",
	"meta.Addr":                       "address",
	"meta.AddrPort":                   "endpoint",
	"meta.ArgValue":                   "argument",
	"meta.Prefix":                     "prefix",
	"meta.URL":                        "text",
	"netip.Addr":                      "address",
	"netip.AddrPort":                  "endpoint",
	"netip.Prefix":                    "prefix",
	"nethelpers.HardwareAddr":         "mac",
	"network.Addr":                    "address",
	"network.AddrPort":                "endpoint",
	"network.PortRange":               "port",
	"network.Prefix":                  "prefix",
	"v1alpha1.ArgValue":               "argument",
	"v1alpha1.Base64Bytes":            "base64",
	"v1alpha1.DiskSize":               "partition",
	"v1alpha1.Endpoint":               "text",
	"v1alpha1.InstallDiskSizeMatcher": "text",
}

// choices lists the allowed values of string fields whose Go type does not restrict them.
// Source: pkg/machinery/config/types/v1alpha1/v1alpha1_validation.go and v1alpha1_logging.go; for files WriteUserFiles in
// internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_sequencer_tasks.go.
var choices = map[string]string{
	"v1alpha1.CNIConfig.name":                 "=custom|flannel|none",
	"v1alpha1.LoggingDestination.format":      "=json_lines",
	"v1alpha1.MachineFile.op":                 "=append|create|overwrite",
	"v1alpha1.Bond.adSelect":                  onlyNamesOf(reflect.TypeFor[nethelpers.ADSelect]()),
	"v1alpha1.Bond.arpAllTargets":             onlyNamesOf(reflect.TypeFor[nethelpers.ARPAllTargets]()),
	"v1alpha1.Bond.arpValidate":               onlyNamesOf(reflect.TypeFor[nethelpers.ARPValidate]()),
	"v1alpha1.Bond.failOverMac":               onlyNamesOf(reflect.TypeFor[nethelpers.FailOverMAC]()),
	"v1alpha1.Bond.lacpRate":                  onlyNamesOf(reflect.TypeFor[nethelpers.LACPRate]()),
	"v1alpha1.Bond.mode":                      onlyNamesOf(reflect.TypeFor[nethelpers.BondMode]()),
	"v1alpha1.Bond.primaryReselect":           onlyNamesOf(reflect.TypeFor[nethelpers.PrimaryReselect]()),
	"v1alpha1.Bond.xmitHashPolicy":            onlyNamesOf(reflect.TypeFor[nethelpers.BondXmitHashPolicy]()),
	"v1alpha1.ClusterInlineManifest.contents": "manifest",
}

// An enumeration with more names than this is really a number, such as a routing table.
const mostNames = 40

type description struct {
	known map[reflect.Type]bool
}

func nameOf(t reflect.Type) string {
	return path.Base(t.PkgPath()) + "." + t.Name()
}

// onlyNamesOf describes a string field that Talos checks against the names of an enumeration.
func onlyNamesOf(t reflect.Type) string {
	if names := namesOf(t); names != "text" {
		return "=" + names
	}

	return "text"
}

// namesOf lists the names of an enumeration's values that survive being written and read back.
func namesOf(t reflect.Type) string {
	var names []string

	_, isWritten := reflect.New(t).Interface().(encoding.TextMarshaler)
	_, isRead := reflect.New(t).Interface().(encoding.TextUnmarshaler)

	if !isWritten || !isRead {
		return "text"
	}

	for i := range 4096 {
		value := reflect.New(t)
		if value.Elem().CanInt() {
			value.Elem().SetInt(int64(i))
		} else {
			value.Elem().SetUint(uint64(i))
		}

		text, err := value.Interface().(encoding.TextMarshaler).MarshalText()
		read := reflect.New(t)

		if err == nil && read.Interface().(encoding.TextUnmarshaler).UnmarshalText(text) == nil &&
			read.Elem().Equal(value.Elem()) && !strings.Contains("|"+strings.Join(names, "|")+"|", "|"+string(text)+"|") {
			names = append(names, string(text))
		}
	}

	if len(names) > mostNames {
		return "text"
	}

	return strings.Join(names, "|")
}

func isPart(word string) bool {
	return strings.ContainsAny(word, "[{") || strings.Contains(word, ".") && !strings.Contains(word, "|")
}

func (d description) wordFor(t reflect.Type) string {
	if t.Kind() == reflect.Pointer {
		word := d.wordFor(t.Elem())
		if isPart(word) || word == "any" {
			return word
		}

		return "*" + word
	}

	if word, ok := formats[nameOf(t)]; ok {
		return word
	}

	if t == reflect.TypeFor[time.Duration]() {
		return "duration"
	}

	_, isText := reflect.New(t).Interface().(encoding.TextUnmarshaler)

	switch kind := t.Kind(); kind { //nolint:exhaustive
	case reflect.Bool:
		return "flag"
	case reflect.String:
		return "text"
	case reflect.Interface:
		return "any"
	case reflect.Slice:
		if t.Elem().Kind() == reflect.Uint8 {
			return "base64"
		}

		return "[" + d.wordFor(t.Elem()) + "]"
	case reflect.Map:
		return "{" + d.wordFor(t.Elem()) + "}"
	case reflect.Struct:
		if isText {
			panic("how does Talos write a " + nameOf(t) + "? Say it in formats.")
		}

		if inlined := inlinedMap(t); inlined != nil {
			return d.wordFor(inlined)
		}

		if t.NumField() == 0 {
			return "{any}"
		}

		d.describe(nameOf(t), t)

		return nameOf(t)
	default:
		if isText {
			return namesOf(t)
		}

		return kind.String()
	}
}

func inlinedMap(t reflect.Type) reflect.Type {
	if t.NumField() == 1 && t.Field(0).Type.Kind() == reflect.Map && strings.HasSuffix(t.Field(0).Tag.Get("yaml"), ",inline") {
		return t.Field(0).Type
	}

	return nil
}

// describe prints the fields of a mapping, and the fields of the types that the mapping contains.
func (d description) describe(name string, t reflect.Type) {
	if d.known[t] {
		return
	}

	d.known[t] = true
	d.describeFields(name, t)
}

func (d description) describeFields(name string, t reflect.Type) {
	for i := range t.NumField() {
		field := t.Field(i)
		tag, options, _ := strings.Cut(field.Tag.Get("yaml"), ",")

		switch {
		case strings.Contains(options, "inline"):
			d.describeFields(name, field.Type)
		case tag == "-" || !field.IsExported() || tag == "apiVersion" || tag == "kind":
		default:
			if tag == "" {
				tag = strings.ToLower(field.Name)
			}

			word, ok := choices[name+"."+tag]
			if !ok {
				word = d.wordFor(field.Type)
			}

			fmt.Println(name, tag, word)
		}
	}
}

func main() {
	d := description{known: map[reflect.Type]bool{}}

	for _, kind := range registry.EveryKind() {
		document, err := registry.New(kind, "v1alpha1")
		if err != nil {
			panic(err)
		}

		t := reflect.TypeOf(document).Elem()

		if kind == "v1alpha1" {
			d.describe(nameOf(t), t)

			continue
		}

		role := "document"
		if _, ok := document.(interface{ ControlplaneOnlyDocument() }); ok {
			role = "control-plane-document"
		}

		fmt.Println(kind, "-", role)
		d.describe(kind, t)
	}
}
