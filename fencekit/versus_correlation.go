package fencekit

import (
	"math"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/lease"
)

// The differences of aborts and of rates per write have no columns by default. Their limits follow from the intervals
// of the two rows and their correlation, so a sweep with differences records that correlation in notes.

// The writes that a rate may be divided by.
const (
	sentWrites = iota
	attemptedWrites
)

// pairedProducts holds sums over the seeds that a row and its baseline both ran. Element [i][k][j][w] is the sum of
// counter k in row i times the writes w in row j, where row 1 is the baseline.
type pairedProducts [2][lease.NumCounters][2][2]float64

func (p *pairedProducts) add(own, baseline *lease.Counts) {
	sent, attempted := float64(own[lease.Sent]), float64(own[lease.Sent]+own[lease.Aborted])
	otherSent, otherAttempted := float64(baseline[lease.Sent]), float64(baseline[lease.Sent]+baseline[lease.Aborted])
	for i, counts := range [2]*lease.Counts{own, baseline} {
		for k := range counts {
			if counts[k] == 0 {
				continue
			}
			x, sums := float64(counts[k]), &p[i][k]
			sums[0][sentWrites] += float64(x * sent)
			sums[0][attemptedWrites] += float64(x * attempted)
			sums[1][sentWrites] += float64(x * otherSent)
			sums[1][attemptedWrites] += float64(x * otherAttempted)
		}
	}
}

func (p *pairedProducts) merge(o *pairedProducts) {
	for i := range p {
		for k := range p[i] {
			for j := range p[i][k] {
				p[i][k][j][sentWrites] += o[i][k][j][sentWrites]
				p[i][k][j][attemptedWrites] += o[i][k][j][attemptedWrites]
			}
		}
	}
}

// takePairingNotes returns a column that has the [row.pairingNotes] of the rows. It releases their products, which
// take more memory than all their other sums.
func takePairingNotes(rows []row) frame.Column {
	f := frame.Must(frame.New(frame.Bools("pairing", make([]bool, len(rows)))))
	f = f.WithNotes(func(i int) []frame.Note {
		notes := rows[i].pairingNotes()
		rows[i].products = nil
		return notes
	})
	return frame.Must(f.Column("pairing"))
}

// pairingNotes returns the notes [evidence.MeanSquare] and [evidence.Correlation] of a row of plain trials.
func (r *row) pairingNotes() (notes []frame.Note) {
	if r.uncounted(lease.Aborted) == 0 {
		meanSquare := r.sums.Squares[lease.Aborted] / float64(r.sums.Trials)
		notes = append(notes, frame.Note{Kind: evidence.MeanSquare, Value: meanSquare})
	}
	if r.baseline == nil {
		return notes
	}
	baseline := r.baseline.row()
	add := func(k lease.Counter, measure string, residuals [2][2]float64) {
		// Limits that allow for unfinished holds are more than sampling error, so pairing must not narrow them.
		if r.paired.Sum[k] > 0 && r.first.Sum[k] > 0 && r.uncounted(k)+baseline.uncounted(k) == 0 {
			notes = append(notes, frame.Note{Kind: evidence.Correlation, Text: measure,
				Value: r.correlation(k, residuals)})
		}
	}
	add(lease.Aborted, "aborted_per_trial", r.residualsPerTrial(lease.Aborted))
	add(lease.Aborted, "abort_pct", r.residualsPerWrite(lease.Aborted, attemptedWrites))
	add(lease.Refused, "refused_pct", r.residualsPerWrite(lease.Refused, attemptedWrites))
	for _, k := range damage {
		add(k, k.String()+perMillion.suffix, r.residualsPerWrite(k, sentWrites))
		add(k, k.String()+perWrite.suffix, r.residualsPerWrite(k, attemptedWrites))
	}
	return notes
}

// countProducts returns the sums of a counter in row i times the same counter in row j.
func (r *row) countProducts(k lease.Counter) [2][2]float64 {
	return [2][2]float64{{r.paired.Squares[k], r.paired.WithFirst[k]}, {r.paired.WithFirst[k], r.first.Squares[k]}}
}

// residualsPerTrial is like countProducts for the count minus its mean.
func (r *row) residualsPerTrial(k lease.Counter) [2][2]float64 {
	sums, totals := r.countProducts(k), [2]float64{r.paired.Sum[k], r.first.Sum[k]}
	for i, a := range totals {
		for j, b := range totals {
			sums[i][j] -= a * b / float64(r.paired.Trials)
		}
	}
	return sums
}

// residualsPerWrite is like countProducts for the count minus its rate times the writes w, as in the delta method.
func (r *row) residualsPerWrite(k lease.Counter, w int) [2][2]float64 {
	withAborted := func(sent, aborted float64) float64 {
		if w == attemptedWrites {
			return sent + aborted
		}
		return sent
	}
	var perUnit [2]float64
	for i, t := range []*lease.Tally{r.paired, r.first} {
		perUnit[i] = t.Sum[k] / max(1, withAborted(t.Sum[lease.Sent], t.Sum[lease.Aborted]))
	}
	sums, p := r.countProducts(k), r.products
	for i, a := range perUnit {
		for j, b := range perUnit {
			writes := withAborted(p[i][lease.Sent][j][w], p[i][lease.Aborted][j][w])
			sums[i][j] += float64(a*b*writes) - float64(b*p[i][k][j][w]) - float64(a*p[j][k][i][w])
		}
	}
	return sums
}

// correlation returns the correlation between the estimates of a counter's rate in the row and in its baseline.
func (r *row) correlation(k lease.Counter, residuals [2][2]float64) float64 {
	// Rows that differed in few events may differ in more on other seeds. So each gets two more clusters of events
	// that the other lacks. If no seed differed, the limits are then about four clusters from 0.
	padded := func(squares, events float64) float64 {
		cluster := max(1, squares/events)
		return squares + float64(2*cluster*cluster)
	}
	variances := padded(residuals[0][0], r.paired.Sum[k]) * padded(residuals[1][1], r.first.Sum[k])
	// With a precision, one of the rows may have run further seeds.
	shared := float64(r.paired.Trials) / float64(max(r.sums.Trials, r.baseline.total.Trials))
	return residuals[0][1] * math.Sqrt(shared/variances)
}
