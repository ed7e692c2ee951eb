#pragma once
// Timestamps that only a few programs write, in addition to the usual ones.

#include <cstddef>
#include <optional>
#include <string_view>

#include "trace/time/stamps.hpp"

namespace flatline::trace {

/// As find_stamp(), and also:
///
///   I1104 17:08:37.548  I261104 17:08:37.548   glog and klog: Kubernetes, CockroachDB
///   [WARNING] 307/170837 (8) :                 HAProxy up to 2.3: the day of the year, from 0
///   =INFO REPORT==== 4-Nov-2026::17:08:37 ===  Erlang up to 20, older RabbitMQ
///   raft2026/11/04 17:08:37                    Go's logger with a prefix: etcd 3.4
///   17:08:37,2026-11-04  04.11.2026;17:08:37   date and clock as two fields of a row
std::optional<StampAt> find_log_stamp(std::string_view line, std::size_t from = 0,
                                      std::size_t reach = 160);

/// Adds the date that stands just before or behind a stamp without one.
void add_date_beside(std::string_view line, StampAt& found);

}  // namespace flatline::trace
