// Reads Compose projects with Compose's own loader.
//
// Each line on standard input is one project: its files, apart by tabs. The answer to each is a
// line of JSON: why Compose refuses the project, if it does, and the variables of its services.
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

type answer struct {
	Refusal      string                             `json:"refusal"`
	Environments map[string]types.MappingWithEquals `json:"environments"`
}

func main() {
	projects, answers := bufio.NewScanner(os.Stdin), json.NewEncoder(os.Stdout)
	for projects.Scan() {
		told := answer{Environments: map[string]types.MappingWithEquals{}}
		if project, err := load(strings.Split(projects.Text(), "\t")); err != nil {
			told.Refusal = strings.Join(strings.Fields(err.Error()), " ")
		} else {
			for name, service := range project.Services {
				told.Environments[name] = service.Environment
			}
		}
		if err := answers.Encode(told); err != nil {
			panic(err)
		}
	}
}

// load is what "docker compose config" does, with all profiles.
func load(files []string) (*types.Project, error) {
	options, err := cli.NewProjectOptions(files,
		cli.WithName("example"), cli.WithEnvFiles(), cli.WithDotEnv, cli.WithProfiles([]string{"*"}))
	if err != nil {
		return nil, err
	}
	return options.LoadProject(context.Background())
}
