// Runs a failure detector for `flatline --program`. Copy this file; it needs Go 1.18 and nothing else. Write main.go:
//
//	package main
//
//	func main() {
//		FlatlineYesOrNo(1, NewMine, (*Mine).Heartbeat, (*Mine).IsAvailable)
//	}
//
//	go build -o mine *.go
//	flatline sweep s.json --program mine=./mine --axis mine.setting=1,2,4
//
// FlatlineYesOrNo makes a detector for each setting. With FlatlineLevel(1, NewMine, (*Mine).Heartbeat, (*Mine).Phi) one
// detector serves all settings. They are thresholds, and it suspects from that level on. The first argument is the tick
// of the detector's clock: 1 for a nanosecond, or time.Millisecond if you pass now.UnixMilli() on. The driver finds
// each deadline to a microsecond by asking at trial times, so a question must not change the detector.
package main

import (
	"bufio"
	"fmt"
	"math"
	"os"
	"runtime/debug"
	"strconv"
	"strings"
	"sync"
	"time"
)

const flatlineHorizon = 24 * time.Hour // Trust after a day of silence counts as `never`.

var FlatlineNumber int64 // The sender's number of the latest heartbeat.
var flatlineWarning sync.Once

func FlatlineYesOrNo[D any](tick time.Duration, create func(setting float64) D, heartbeat func(D, time.Time),
	isAvailable func(D, time.Time) bool) {
	flatlineServe(tick, false, create, heartbeat, func(detector D, now time.Time) float64 {
		return flatlineLevelOf(isAvailable(detector, now))
	})
}

func FlatlineLevel[D any](tick time.Duration, create func() D, heartbeat func(D, time.Time),
	level func(D, time.Time) float64) {
	flatlineServe(tick, true, func(float64) D { return create() }, heartbeat, level)
}

func flatlineLevelOf(isAvailable bool) float64 {
	if isAvailable {
		return math.Inf(-1)
	}
	return math.Inf(1)
}

// The first of the steps 0 to `last` whose excess is not below 0, else last + 1. It gallops from the guess, then
// bisects. The first few trials aim along the line through the last two, which finds a smooth level at once.
func flatlineFirstStep(excess func(float64) float64, guess, last float64) float64 {
	low, high, at, stride, aims, before, was := -1.0, last+1, math.Min(guess, last), 1.0, 6, 0.0, math.NaN()
	for high-low > 1 {
		over := excess(at)
		aim := at - over*(at-before)/(over-was)
		if before, was = at, over; over < 0 {
			low = at
		} else {
			high = at
		}
		if aims > 0 && low < aim && aim <= math.Min(high, 2*at) {
			at, aims = math.Min(math.Ceil(aim), high-1), aims-1
			continue
		}
		if at = math.Floor((low + high) / 2); high > last {
			at = math.Min(low+stride, last)
		} else if low < 0 {
			at = math.Max(high-stride, 0)
		}
		stride = math.Min(8*stride, at+1)
	}
	return high
}

// The steps until the level exceeds its threshold by 0 or more. The search starts from lastWait, and renews it.
func flatlineWait(excess func(float64) float64, lastWait *float64, last float64) float64 {
	guess, unclear, failure := *lastWait, -1.0, any(nil)
	wait := flatlineFirstStep(func(step float64) (over float64) {
		defer func() { // A level may panic or be NaN far beyond its threshold. Then the search looks earlier.
			if cause := recover(); cause != nil || math.IsNaN(over) {
				unclear, failure, over = step, cause, math.NaN()
			}
		}()
		return excess(step)
	}, guess, last)
	if *lastWait = wait; failure != nil && unclear == wait {
		excess(wait) // It panics again, with its own stack.
		panic(failure)
	} else if failure != nil {
		flatlineWarning.Do(func() { fmt.Fprintln(os.Stderr, "at a trial time the detector panicked:", failure) })
	}
	if unclear == wait { // NaN is no suspicion.
		withoutNaN := func(step float64) float64 { return flatlineLevelOf(!(excess(step) >= 0)) }
		return flatlineFirstStep(withoutNaN, last, last)
	}
	if guess == 0 && wait > 0 && excess(wait-1) >= 0 {
		panic("the detector took back an answer: a question must not change it")
	}
	return wait
}

// Whether silence raises suspicion. The later time is asked first, so that a real clock shows no rise.
func flatlineFollowsTime[D any](level func(D, time.Time) float64, one D, setting float64, now time.Time) (ok bool) {
	defer func() { ok = recover() != nil || ok }() // It answered at other times.
	for _, gap := range [][2]time.Duration{{2 * time.Second, 0}, {flatlineHorizon, 0}, {365 * flatlineHorizon, -1e9}} {
		late, early := level(one, now.Add(gap[0])), level(one, now.Add(gap[1]))
		if math.IsNaN(late) && math.Abs(early) < math.Inf(1) || late > math.Min(0, setting) && !(late <= early) {
			return true
		}
	}
	return false
}

// Refuses a detector that ignores the driver's time. One that is still learning gets more heartbeats.
func flatlineCheckClock[D any](detectors []D, settings []float64, heartbeat func(D, time.Time),
	level func(D, time.Time) float64, now time.Time) {
	for beat := 0; beat < 20000; beat++ {
		for i, setting := range settings {
			if beat%100 == 0 && flatlineFollowsTime(level, detectors[i%len(detectors)], setting, now) {
				return
			}
		}
		now, FlatlineNumber = now.Add(time.Duration(1000+beat%7)*time.Millisecond), FlatlineNumber+1
		for _, detector := range detectors {
			heartbeat(detector, now)
		}
	}
	panic("no silence changes the detector's answer: it must use `now`, not a real clock or a timer")
}

func flatlineServe[D any](tick time.Duration, isLevel bool, create func(float64) D, heartbeat func(D, time.Time),
	level func(D, time.Time) float64) {
	lines, answers := bufio.NewScanner(os.Stdin), bufio.NewWriter(os.Stdout)
	lines.Buffer(nil, math.MaxInt32)
	os.Stdout = os.Stderr // What the detector prints goes to stderr.
	defer func() {
		answers.Flush()
		if failure := recover(); failure != nil { // flatline shows the last lines, so the cause follows the stack.
			fmt.Fprintf(os.Stderr, "%spanic: %v\n", debug.Stack(), failure)
			os.Exit(1)
		}
	}()
	step := int64(math.Max(float64(tick), float64(time.Microsecond)))
	last := float64(int64(flatlineHorizon) / step)
	var detectors []D
	var settings, waits []float64
	var start int64
	for lines.Scan() {
		words := strings.Fields(lines.Text())
		if isLevel && lines.Text() == "start 0" {
			panic("a level needs a threshold: give NAME.setting with --axis or --set")
		} else if words[0] == "start" {
			start, detectors, settings, waits = 0, nil, nil, make([]float64, len(words)-1)
			for i, word := range words[1:] {
				if settings = append(settings, flatlineMust(strconv.ParseFloat(word, 64))); i == 0 || !isLevel {
					detectors = append(detectors, create(settings[i]))
				}
			}
			continue
		}
		now := flatlineMust(strconv.ParseInt(strings.Replace(words[1], ".", "", 1), 10, 64))
		FlatlineNumber = flatlineMust(strconv.ParseInt(words[2], 10, 64))
		start = now - now%int64(tick)
		for _, detector := range detectors {
			heartbeat(detector, time.Unix(0, start))
		}
		deadlines := make([]string, len(settings))
		for i, setting := range settings {
			wait := flatlineWait(func(steps float64) float64 {
				at := start + int64(steps)*step + step/2 // In the middle of a step no rounding decides the answer.
				return level(detectors[i%len(detectors)], time.Unix(0, at-at%int64(tick))) - setting
			}, &waits[i], last)
			if deadline := start + int64(wait)*step; wait > last {
				deadlines[i] = "never"
			} else if deadlines[i] = words[1]; deadline > now {
				deadlines[i] = fmt.Sprintf("%d.%09d", deadline/1e9, deadline%1e9)
			}
		}
		answers.WriteString(strings.Join(deadlines, " ") + "\n")
	}
	if start > 0 {
		flatlineCheckClock(detectors, settings, heartbeat, level, time.Unix(0, start))
	}
}

func flatlineMust[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
