package lint

import (
	"os"
	"slices"
	"testing"
)

// rules apply to every package. Each returns its findings as "file:line: message".
var rules = []func(*pkg) []string{
	checkLayers, checkForbiddenImports, checkForbiddenNames, checkMath, checkMapOrder, checkGoroutines,
	checkConstraints, checkFunctionLength, checkPackageComment, checkExamples, checkOpenEnds, checkInputs,
	checkTimeParsers, checkJSONEncoders, checkPhrases, checkSentenceSplits, checkStartUp,
}

// TestMain changes to the module root, so that findings name files as an editor expects.
func TestMain(m *testing.M) {
	if err := os.Chdir("../.."); err != nil {
		panic(err)
	}
	m.Run()
}

func TestTreeKeepsTheRules(t *testing.T) {
	module := modulePath(t)
	packages := loadPackages(t, module)
	exports := exportData(t, enginePaths(packages)...)
	for _, p := range packages {
		if slices.Contains(engine, p.dir) {
			if err := p.check(exports); err != nil {
				t.Errorf("%s: %v", p.dir, err)
			}
		}
		for _, rule := range rules {
			for _, finding := range rule(p) {
				t.Error(finding)
			}
		}
	}
	for _, dir := range engine {
		if !slices.ContainsFunc(packages, func(p *pkg) bool { return p.dir == dir }) {
			t.Errorf("%s: is listed as part of the engine, but there is no such package", dir)
		}
	}
}

// Module live has no layers and no engine, and its examples would need servers. The other rules apply to it.
func TestLiveKeepsTheForm(t *testing.T) {
	t.Chdir("live")
	for _, p := range loadPackages(t, modulePath(t)) {
		for _, finding := range slices.Concat(checkFunctionLength(p), checkPackageComment(p), checkOpenEnds(p),
			checkInputs(p), checkTimeParsers(p), checkJSONEncoders(p), checkPhrases(p), checkSentenceSplits(p)) {
			t.Error("live/" + finding)
		}
	}
	TestTextFilesNameNoMachine(t)
}
