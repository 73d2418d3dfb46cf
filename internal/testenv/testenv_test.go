package testenv_test

import (
	"flag"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"fence/internal/testenv"
)

func TestSizes(t *testing.T) {
	defer flag.Set("test.short", strconv.FormatBool(testing.Short()))
	for _, c := range []struct {
		env                       string
		flag, short, long, isSlow bool
	}{
		{short: true},
		{env: "FENCE_TESTS=short", short: true},
		{env: "FENCE_TESTS=normal", isSlow: true},
		{env: "FENCE_TESTS=long", long: true, isSlow: true},
		{env: "FENCE_TESTS=long", flag: true, short: true},
		{env: "FENCE_LONG=1", long: true, isSlow: true},
		{env: "FENCE_SLOW=1", isSlow: true},
		{env: "FENCE_SLOW=1", flag: true, short: true, isSlow: true},
	} {
		for _, name := range []string{"FENCE_TESTS", "FENCE_LONG", "FENCE_SLOW"} {
			t.Setenv(name, "")
			if value, ok := strings.CutPrefix(c.env, name+"="); ok {
				t.Setenv(name, value)
			}
		}
		flag.Set("test.short", strconv.FormatBool(c.flag))
		ran := false
		t.Run("slow", func(t *testing.T) {
			testenv.Slow(t)
			ran = true
		})
		if testenv.Short() != c.short || testenv.Long() != c.long || ran != c.isSlow {
			t.Errorf("%+v: got short %v, long %v, slow %v", c, testenv.Short(), testenv.Long(), ran)
		}
	}
}

// The module has a copy of files.go, and a test that reads nothing itself.
func TestANewPackageInvalidatesACachedResult(t *testing.T) {
	testenv.Slow(t)
	source, err := os.ReadFile("files.go")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(testenv.RealTempDir(t))
	write := func(name, text string) {
		os.MkdirAll(filepath.Dir(name), 0o777)
		if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
		os.Chtimes(name, time.Time{}, time.Now().Add(-time.Hour)) // the cache distrusts fresh files
	}
	write("go.mod", "module m\ngo 1.27\n")
	write("a/files.go", string(source))
	write("a/a_test.go", `package testenv; import "testing"; func TestA(t *testing.T) { Go() }`)
	write("b/b.go", "package b")
	for i, wantCached := range []bool{false, true, false} {
		if i == 2 {
			write("b/extra/x.go", "package extra")
		}
		out, err := testenv.Go("test", "-vet=off", "./a").CombinedOutput()
		if err != nil || strings.Contains(string(out), "(cached)") != wantCached {
			t.Fatalf("run %d: %v: %s", i+1, err, out)
		}
	}
}
