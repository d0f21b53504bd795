// Loads Compose projects with compose-go, the loader of Docker Compose.
//
// Each line on standard input is one project: its files, separated by tabs. For each project, it
// prints a line of JSON with Compose's error, if any, and the variables of each service.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"os"
	"strings"

	"github.com/compose-spec/compose-go/v2/cli"
	"github.com/compose-spec/compose-go/v2/types"
)

type result struct {
	Error        string                             `json:"error"`
	Environments map[string]types.MappingWithEquals `json:"environments"`
}

func main() {
	projects, encoder := bufio.NewScanner(os.Stdin), json.NewEncoder(os.Stdout)
	for projects.Scan() {
		output := result{Environments: map[string]types.MappingWithEquals{}}
		if project, err := load(strings.Split(projects.Text(), "\t")); err != nil {
			output.Error = strings.Join(strings.Fields(err.Error()), " ")
		} else {
			for name, service := range project.Services {
				output.Environments[name] = service.Environment
			}
		}
		if err := encoder.Encode(output); err != nil {
			panic(err)
		}
	}
}

// load does what "docker compose config" does, with all profiles.
func load(files []string) (*types.Project, error) {
	options, err := cli.NewProjectOptions(files,
		cli.WithName("example"), cli.WithEnvFiles(), cli.WithDotEnv, cli.WithProfiles([]string{"*"}))
	if err != nil {
		return nil, err
	}
	return options.LoadProject(context.Background())
}
