// Detectors for drivers_test.py, which describes them. The samples in the other languages are the same.
package main

import (
	"fmt"
	"math"
	"os"
	"time"
)

var kind = os.Args[1]
var questions int

type Sample struct {
	timeout   float64
	arrivals  []float64
	suspected bool
}

func NewSample(timeout float64) *Sample { return &Sample{timeout: timeout} }

func reading(now time.Time) float64 {
	if kind == "Real" || kind == "RealPhi" {
		now = time.Now()
	} else if kind == "Whole" {
		return float64(now.UnixMilli())
	}
	return float64(now.UnixNano()) / 1e9
}

func (s *Sample) Heartbeat(now time.Time) {
	if kind == "FailingHeartbeat" && FlatlineNumber == 50 {
		panic("out of order")
	}
	if s.arrivals = append(s.arrivals, reading(now)); len(s.arrivals) > 101 {
		s.arrivals = s.arrivals[1:]
	}
	if FlatlineNumber%500 == 0 {
		fmt.Println("questions", questions)
	}
}

func (s *Sample) silence(now time.Time) float64 {
	questions++
	return reading(now) - s.arrivals[len(s.arrivals)-1]
}

func (s *Sample) IsAvailable(now time.Time) bool {
	silence := s.silence(now)
	if kind == "FailingQuestion" && FlatlineNumber == 50 && silence > 1 {
		panic("out of order")
	}
	s.suspected = silence > s.timeout || kind == "Latching" && s.suspected
	return !s.suspected
}

func (s *Sample) Level(now time.Time) float64 {
	silence, gaps := s.silence(now), len(s.arrivals)-1
	switch {
	case (kind == "Phi" || kind == "RealPhi") && gaps >= 2:
		return silence * float64(gaps) / (s.arrivals[gaps] - s.arrivals[0]) / math.Ln10
	case kind == "Phi", kind == "Raising" && FlatlineNumber < 3:
		return 0
	case kind == "NanAtFirst" && silence <= 0.25, kind == "Nan" && (FlatlineNumber < 3 || silence > 2.01):
		return math.NaN()
	case kind == "Raising" && silence > 2.01:
		panic("too far")
	}
	return silence
}

func main() {
	switch kind {
	case "Phi", "RealPhi", "Nan", "NanAtFirst", "Raising":
		FlatlineLevel(1, func() *Sample { return NewSample(0) }, (*Sample).Heartbeat, (*Sample).Level)
	case "Whole":
		FlatlineYesOrNo(time.Millisecond, NewSample, (*Sample).Heartbeat, (*Sample).IsAvailable)
	default:
		FlatlineYesOrNo(1, NewSample, (*Sample).Heartbeat, (*Sample).IsAvailable)
	}
}
