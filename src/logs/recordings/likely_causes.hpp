#pragma once
// The causes that flatline suggests for false alarms that pauses of a node do not explain.

#include <string>

namespace flatline::study {

enum class AlarmSymptom {
  many_at_once,  ///< Most nodes fall silent together.
  fixed_age,     ///< Each alarm comes equally long after its node has connected or returned.
  fixed_period,
  among_peers,   ///< Members that watch each other give each other up far too often.
  back_to_back,  ///< Alarms come about as fast as the setting can give them.
  too_many       ///< There are far more alarms than the assumed faults would make.
};

/// Returns one sentence.
inline std::string likely_causes(AlarmSymptom symptom) {
  std::string text = "Likely causes: ";
  switch (symptom) {
    case AlarmSymptom::many_at_once:
      return text +
             "the monitor or recorder was busy or off, or something that they share failed, such "
             "as a switch or a proxy.";
    case AlarmSymptom::fixed_age:
      return text +
             "a timer that nothing resets, because heartbeats are not sent or not counted, or a "
             "proxy's idle timeout.";
    case AlarmSymptom::fixed_period:
      return text +
             "a periodic job, a timer that nothing resets, or a proxy that closes connections.";
    case AlarmSymptom::among_peers:
      return text +
             "a firewall that blocks a port, UDP, multicast or one direction, a member that "
             "announces a wrong address, or a lack of CPU.";
    case AlarmSymptom::too_many:
      text += "gaps in the network, ";
      break;
    case AlarmSymptom::back_to_back:
      break;
  }
  return text +
         "a timer that is not reset, a proxy's idle timeout, a firewall that blocks a port, a busy "
         "monitor, or heartbeats behind "
         "data.";
}

}  // namespace flatline::study
