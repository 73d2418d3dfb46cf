package logcmd_test

import (
	"testing"

	. "fence/cmd/fence/internal/clitest"
)

func TestMain(m *testing.M) { RunTests(m) }
