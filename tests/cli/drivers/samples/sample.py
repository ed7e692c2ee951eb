"""Detectors for drivers_test.py, which describes them. The samples in the other languages are the same."""

import math
from collections import deque
from datetime import datetime


class Sample:
    questions = 0

    def __init__(self):
        self.arrivals, self.number = deque(maxlen=101), 0

    def heartbeat(self, now, number):
        self.arrivals.append(now)
        self.number = number
        if number % 500 == 0:
            print("questions", Sample.questions, flush=True)

    def silence(self, now):
        Sample.questions += 1
        return now - self.arrivals[-1]


class Timeout(Sample):
    def __init__(self, timeout):
        super().__init__()
        self.timeout = timeout

    def is_available(self, now):
        return self.silence(now) <= self.timeout


class Whole(Timeout):
    milliseconds = True


class Latching(Timeout):
    suspected = False

    def is_available(self, now):
        self.suspected = self.suspected or not super().is_available(now)
        return not self.suspected


class FailingHeartbeat(Timeout):
    def heartbeat(self, now, number):
        if number == 50:
            raise ValueError("out of order")
        super().heartbeat(now, number)


class FailingQuestion(Timeout):
    def is_available(self, now):
        if self.number == 50 and self.silence(now) > 1:
            raise ValueError("out of order")
        return super().is_available(now)


class Phi(Sample):
    def phi(self, now):
        silence, gaps = self.silence(now), len(self.arrivals) - 1
        return silence * gaps / (self.arrivals[-1] - self.arrivals[0]) / math.log(10) if gaps >= 2 else 0


class RealPhi(Phi):
    def heartbeat(self, now, number):
        super().heartbeat(datetime.now().timestamp(), number)

    def silence(self, now):
        return super().silence(datetime.now().timestamp())


class Real(RealPhi, Timeout):
    pass


class Raising(Sample):
    def level(self, now):
        if self.number >= 3 and self.silence(now) > 2.01:
            raise OverflowError("too far")
        return self.silence(now) if self.number >= 3 else 0


class Nan(Sample):
    def level(self, now):
        silence = self.silence(now)
        return silence if self.number >= 3 and silence <= 2.01 else math.nan


class NanAtFirst(Sample):
    def level(self, now):
        silence = self.silence(now)
        return silence if silence > 0.25 else math.nan
