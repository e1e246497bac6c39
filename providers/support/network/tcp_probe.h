// Whether something listens at an address: the cheapest question, asked before any tool is started.
#pragma once

#include <map>
#include <stop_token>
#include <string>
#include <vector>

namespace tbx {

/// Of a plain TCP connection.
enum class PortAnswer {
  open,    ///< a server takes it, and ends it when we do
  closed,  ///< refused
  silent,  ///< neither taken nor refused
  hung,    ///< taken, and then nothing: no tool would get an answer either
};

/// So long a connection is waited for. Windows asks a port that refuses twice more, and tells it after a little over 2
/// s.
#ifdef _WIN32
inline constexpr double port_seconds = 3;
#else
inline constexpr double port_seconds = 2;
#endif

/// All at once, so that however many are silent it takes `seconds` at most, and 5 s more where one hangs. By address.
/// Once `stop` is requested, it returns at once; who has not answered by then is silent or hung.
std::map<std::string, PortAnswer> probe_ports(const std::vector<std::string>& addresses, int port, double seconds,
                                              const std::stop_token& stop = {});

}  // namespace tbx
